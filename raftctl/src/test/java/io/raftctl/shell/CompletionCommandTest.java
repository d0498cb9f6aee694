package io.raftctl.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.house.Sources;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code raftctl completion} and the hidden subcommand {@code __complete}. The completion
 * scripts run {@code __complete} to get node ids.
 */
class CompletionCommandTest {
    @ParameterizedTest
    @CsvSource({"bash, raftctl.bash", "zsh, _raftctl", "fish, raftctl.fish"})
    void printsCheckedInScriptForEachShell(String shell, String file) throws IOException {
        Result result = new Cli().run("completion", shell);
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .isEqualTo(Files.readString(Sources.ROOT.resolve("completions").resolve(file)));
    }

    @Test
    void unknownShellIsUsageError() {
        Result result = new Cli().run("completion", "ksh");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo("""
                raftctl: no completion script for 'ksh'
                  next: use bash, zsh or fish
                """);
        assertThat(new Cli().run("completion").exit()).isEqualTo(2);
    }

    @Test
    void completesMembersFromCluster() {
        try (FakeCluster cluster = new FakeCluster()) {
            String first = "n1\tvoter at " + cluster.node(1).address() + "\n";
            assertThat(completeWithLongLimit(cluster.cli(), "members").lines())
                    .extracting(line -> line.replaceFirst("\t.*", ""))
                    .containsExactly("n1", "n2", "n3");
            assertThat(completeWithLongLimit(cluster.cli(), "voters")).startsWith(first);
            assertThat(completeWithLongLimit(cluster.cli(), "learners")).isEmpty();
            assertThat(completeWithLongLimit(
                            new Cli(), "members", "-e", cluster.node(2).address()))
                    .startsWith(first);
            assertThat(completeWithLongLimit(
                            cluster.cli().with("RAFTCTL_OUTPUT", "json"), "members"))
                    .startsWith(first);
        }
    }

    /**
     * A hostile node could send shell code as an id, or terminal escape sequences as an address.
     */
    @Test
    void omitsInvalidIdsAndUnprintableAddresses() {
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(
                    OpCase.STATUS,
                    (node, request, body) -> Answer.of(Response.newBuilder()
                            .setStatus(node.status()
                                    .addVoters(voter("$(reboot)", "127.0.0.1:1"))
                                    .addVoters(voter("n9", "\033[2J:1")))));
            assertThat(completeWithLongLimit(cluster.cli(), "members"))
                    .contains("n1\t")
                    .endsWith("\nn9\tvoter\n")
                    .doesNotContain("reboot", "\033");
        }
    }

    private static MemberInfo voter(String id, String address) {
        return MemberInfo.newBuilder()
                .setNode(id)
                .setDisk(ByteString.copyFromUtf8("%-16.16s".formatted("disk of " + id)))
                .setAddress(address)
                .setVoter(true)
                .build();
    }

    @Test
    void completesNodesFromPlayground(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("playground.properties"), "format=1\nports=17001,17002\n");
        assertThat(completeWithLongLimit(new Cli(), "nodes", "--dir", directory.toString()))
                .isEqualTo("n1\t127.0.0.1:17001\nn2\t127.0.0.1:17002\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "members -e 127.0.0.1:1",
                "members -e nonsense",
                "members -e",
                "members --no-such-option",
                "members and more",
                "members --within soon",
                "members --timeout soon",
                "nodes",
                "nodes --dir /no/such/place",
                "who",
                "",
                "members -o json -e 127.0.0.1:1"
            })
    void printsNothingOnAnyError(String words) {
        Cli cli = new Cli().with("RAFTCTL_ENDPOINTS", "127.0.0.1:1");
        assertThat(complete(cli, words.split(" "))).isEmpty();
    }

    @Test
    @Timeout(60)
    void givesUpOnSilentNodeDespiteLongTimeout() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Cli cli = new Cli().with("RAFTCTL_TIMEOUT", "1h");
            assertThat(complete(cli, "members", "-e", "127.0.0.1:" + silent.getLocalPort()))
                    .isEmpty();
        }
    }

    @Test
    @Timeout(60)
    void doesNotWaitForASilentNodeOnceAnotherHasAnswered() throws IOException {
        try (FakeCluster cluster = new FakeCluster();
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String both =
                    "127.0.0.1:" + silent.getLocalPort() + "," + cluster.node(2).address();
            assertThat(complete(
                                    new Cli(),
                                    "members",
                                    "--within=1h",
                                    "--dial-timeout=1h",
                                    "-e",
                                    both)
                            .lines())
                    .hasSize(3);
        }
    }

    @Test
    void helpOmitsHiddenVerb() {
        assertThat(new Cli().run("--help").out()).doesNotContain("__complete");
    }

    /**
     * Runs {@code __complete} with a long time limit, because the default can expire on a busy
     * machine.
     */
    private static String completeWithLongLimit(Cli cli, String... words) {
        return complete(
                cli,
                Stream.concat(Stream.of("--within", "60s"), Stream.of(words))
                        .toArray(String[]::new));
    }

    private static String complete(Cli cli, String... words) {
        Result result = cli.run(
                Stream.concat(Stream.of("__complete"), Stream.of(words)).toArray(String[]::new));
        assertThat(result.exit()).isZero();
        assertThat(result.err()).isEmpty();
        return result.out();
    }
}
