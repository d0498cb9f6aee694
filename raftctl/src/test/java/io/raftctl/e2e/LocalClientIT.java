package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.access.tls.OpenSslPki;
import io.raftd.fixture.DaemonProcess;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests raftctl on the machine of a node whose certificate is only for servers. */
class LocalClientIT {
    private static final String HERE = "subjectAltName=IP:127.0.0.1";
    private static final String LOCAL = "local-tls = 'DIR/local'\n";
    private static final String READER = "[roles]\ntls = 'reader'\n";
    private static final String BACKUP = "[backup]\ndir = 'DIR/backups'\n";

    private final int port = FreePorts.one();

    @TempDir
    private Path dir;

    private OpenSslPki pki;

    @BeforeEach
    void issueCertificates() throws IOException {
        pki = new OpenSslPki(dir, OpenSslPki.EC);
        List.of("peers", "servers", "clients").forEach(name -> pki.ca(name));
        pki.issue("peer", "peers", "/CN=peer", HERE);
        pki.issue("server", "servers", "/CN=server", HERE, "extendedKeyUsage=serverAuth");
        Files.createDirectory(dir.resolve("local"));
        pki.issue("local/tls", "clients", "/CN=tls", "extendedKeyUsage=clientAuth");
        Files.copy(dir.resolve("servers.crt"), dir.resolve("local/ca.crt"));
    }

    private String configure(String more) throws IOException {
        String text = """
                id = 'n1'
                listen = '127.0.0.1:%1$d'
                bootstrap = ['n1=127.0.0.1:%1$d']
                data = 'DIR/n1'
                endpoints-file = 'DIR/endpoints.toml'
                cacert = 'DIR/clients.crt'
                cert = 'DIR/server.crt'
                key = 'DIR/server.key'
                peer-cacert = 'DIR/peers.crt'
                peer-cert = 'DIR/peer.crt'
                peer-key = 'DIR/peer.key'
                """.formatted(port) + more;
        return Files.writeString(dir.resolve("n1.toml"), text.replace("DIR", dir.toString()))
                .toString();
    }

    private void assertCheck(String settings, int exit, String... words) throws IOException {
        try (var check =
                new DaemonProcess(dir, "check", "check", "--config", configure(settings))) {
            assertThat(check.exitCode()).as(check.err()).isEqualTo(exit);
            assertThat(check.out() + check.err()).contains(words);
        }
    }

    @Test
    @Tag("gate")
    void checkObjectsToWhatWouldFail() throws IOException {
        assertCheck("", 0, "warning: raftctl on this machine", "not valid for a TLS client");
        assertCheck(BACKUP, 2, "next: add --local-tls DIR");
        assertCheck(LOCAL, 0, "will use the certificate in " + dir + "/local");
        assertCheck(LOCAL + BACKUP, 2, "not allowed to read all keys");
        assertCheck(LOCAL + READER + BACKUP, 0, "ok: raftctl on this machine will use");
        assertCheck(LOCAL + "deny = ['tls']", 2, "deny list");
        assertCheck("local-tls = 'DIR/none'", 2, "No such file");
        pki.issue("server", "servers", "/CN=server", "subjectAltName=DNS:db.example");
        assertCheck(LOCAL, 2, "does not list the host 127.0.0.1");
        pki.issue("server", "peers", "/CN=server", HERE);
        assertCheck(LOCAL, 2, "is not signed by a CA in " + dir + "/local/ca.crt");
    }

    @Test
    void backupHealthCheckAndUpgradeHookUseTheLocalCertificate() throws IOException {
        String config = configure(LOCAL + READER + BACKUP);
        Path endpoints = dir.resolve("endpoints.toml");
        try (DaemonProcess node = new DaemonProcess(dir, "n1", "--config", config)) {
            node.awaitReady();
            await().atMost(DaemonProcess.SOON).until(() -> Files.exists(endpoints));
            for (String line : List.of(
                    "wait caught-up=n1 --timeout 50s",
                    "snapshot save --config " + config,
                    "health --local")) {
                Ended ended = raftctl(endpoints, line);
                assertThat(ended.exit()).as(line + ": " + ended.err()).isZero();
            }
            Ended canStop = raftctl(endpoints, "member can-stop n1");
            assertThat(canStop.exit())
                    .as("a single node cannot stop: " + canStop)
                    .isEqualTo(6);
        }
        assertThat(dir.resolve("backups")).isNotEmptyDirectory();
    }

    private static Ended raftctl(Path endpoints, String line) {
        return Launchers.inside(
                Map.of("RAFTCTL_NODE_FILES", endpoints.toString()), List.of(line.split(" ")));
    }
}
