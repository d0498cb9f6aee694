package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what asks for TLS, and what asks for connections without it. */
class TlsOptionsTest {
    @TempDir
    private Path directory;

    private static boolean sendsPlainPasswords(Cli cli) {
        return cli.globals().clients().reach(Globals.REQUEST_TIMEOUT).plainPasswords();
    }

    @Test
    void lackOfTlsIsNoRequestForPlainPasswords() {
        assertThat(sendsPlainPasswords(new Cli())).isFalse();
        assertThat(sendsPlainPasswords(new Cli().with("RAFTCTL_TLS", "off"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        RAFTCTL_CONFIG     | current='a';[contexts.a];endpoints='db:1'           | false
        RAFTCTL_CONFIG     | current='a';[contexts.a];endpoints='db:1';tls='off' | true
        RAFTCTL_NODE_FILES | listen='db:1'                                       | false
        RAFTCTL_NODE_FILES | listen='db:1';insecure=true                         | true
        RAFTCTL_NODE_FILES | endpoints=['db:1']                                  | true
        """)
    void fileMayAskForPlainPasswords(String variable, String toml, boolean asks)
            throws IOException {
        Path file = Files.writeString(directory.resolve("a.toml"), toml.replace(';', '\n'));
        assertThat(sendsPlainPasswords(new Cli().with(variable, file.toString())))
                .isEqualTo(asks);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv put k v -e https://NODE",
                "status --tls off -e NODE,HTTPS://NODE",
                "member add n4 https://NODE",
                "member update n1=https://NODE",
                "status --context saved"
            })
    void httpsDemandsTls(String line) {
        try (FakeCluster cluster = new FakeCluster()) {
            String node = cluster.node(1).address();
            Cli cli = cluster.cli()
                    .with("RAFTCTL_CONFIG", directory.resolve("a.toml").toString());
            assertThat(cli.run("context", "add", "saved", "-e", "https://" + node)
                            .exit())
                    .isZero();
            Cli.Result result = cli.run(line.replace("NODE", node).split(" "));
            assertThat(result.err()).contains("requires TLS", "--tls DIR");
            assertThat(result.exit()).isEqualTo(2);
            assertThat(cluster.node(1).greetings()).isZero();
        }
    }
}
