package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftd.protocol.wire.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how {@code raftctl playground partition} turns groups of nodes into blocked network links.
 * Also tests that {@code partition}, {@code slow} and {@code heal} reject invalid arguments.
 */
class PartitionGroupsTest {
    @TempDir
    private Path dir;

    @BeforeEach
    void createFourNodePlayground() throws IOException {
        Files.writeString(
                dir.resolve("playground.properties"), "format=1\nports=17001,17002,17003,17004\n");
    }

    private PartitionGroups groups(String... words) {
        return PartitionGroups.parse(List.of(words), Playground.in(dir));
    }

    private Result run(String... words) {
        String[] line = new String[words.length + 3];
        System.arraycopy(words, 0, line, 1, words.length);
        line[0] = "playground";
        line[words.length + 1] = "--dir";
        line[words.length + 2] = dir.toString();
        return new Cli().run(line);
    }

    @Test
    void unlistedNodesFormOneGroup() {
        assertThat(groups("n1,n3", "n2")).hasToString("n1,n3 | n2 | n4");
        assertThat(groups("127.0.0.1:17002")).hasToString("n2 | n1,n3,n4");
        assertThat(groups("n1", "n2", "n3,n4")).hasToString("n1 | n2 | n3,n4");
    }

    @Test
    void cutsLinksToOtherGroupsAndKeepsDelays() {
        Faults.Builder now = Faults.newBuilder().setForceDelayMs(50);
        now.addLinksBuilder().setNode("n2").setDelayMs(10);
        now.addLinksBuilder().setNode("n3").setDropSent(true);
        assertThat(groups("n2,n1").partition("n1", now.build()))
                .isEqualTo(Faults.newBuilder()
                        .setForceDelayMs(50)
                        .addLinks(Faults.Link.newBuilder().setNode("n2").setDelayMs(10))
                        .addLinks(cut("n3"))
                        .addLinks(cut("n4"))
                        .build());
        assertThat(groups("n2,n1").partition("n3", Faults.getDefaultInstance()))
                .isEqualTo(Faults.newBuilder()
                        .addLinks(cut("n1"))
                        .addLinks(cut("n2"))
                        .build());
    }

    private static Faults.Link.Builder cut(String node) {
        return Faults.Link.newBuilder().setNode(node).setDropSent(true).setDropReceived(true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | partition | GROUP is missing",
                "2 | partition n1,n2 n2 | n2 is named twice",
                "2 | partition n1, n2 | has an empty node id",
                "2 | partition n1,,n2 | has an empty node id",
                "2 | partition n1,n2,n3,n4 | but all nodes are in one",
                "7 | partition n1 n5 | no node 'n5'",
                "6 | partition n1 | no node is running",
                "6 | heal | no node is running",
                "2 | heal n1 | unexpected argument 'n1'",
                "2 | slow n1 | --link or --disk is missing",
                "2 | slow --disk 5ms | ID is missing",
                "2 | slow n1 --disk 5 | --disk: '5' has no unit",
                "2 | slow n1 --disk 61s | --disk 61s exceeds the limit of 60 s",
                "2 | slow n1 --link 2m | --link 2m exceeds the limit of 60 s",
                "7 | slow n5 --disk 5ms | no node 'n5'",
                "6 | slow n1 --disk 5ms | next: raftctl playground start n1 --dir"
            })
    void rejectsInvalidUseWithReason(int exit, String words, String reason) {
        Result result = run(words.split(" ", -1));
        assertThat(result.err()).contains(reason);
        assertThat(result.exit()).isEqualTo(exit);
    }

    @Test
    void acceptsBlanksAndSemicolonsInAGroup() {
        assertThat(groups("n1, n2;n3")).hasToString("n1,n2,n3 | n4");
    }
}
