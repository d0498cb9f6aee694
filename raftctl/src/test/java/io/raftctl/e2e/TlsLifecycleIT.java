package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.Ended;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Introduces TLS, renews certificates and rotates the CA on real nodes while clients write. */
class TlsLifecycleIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    private Path directory;

    @Test
    @Tag("gate")
    void noWriteFailsDuringMigrationRenewalAndRotation() throws IOException {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        SecuredCluster cluster = SecuredCluster.prepare(daemons, directory);
        TlsAccessIT.assertDenied(cluster, "status", "does not use TLS", "'admin'", "--tls off");
        cluster.migrateFromPlain();

        try (BackgroundWriter load = BackgroundWriter.paced(cluster)) {
            load.awaitMore(20);
            cluster.tls("renew");
            cluster.deploy(SecuredCluster.IDS);
            load.awaitMore(20);
            rotate(cluster, load);
            cluster.addNode("n4");
            load.check();
        }
    }

    private static void rotate(SecuredCluster cluster, BackgroundWriter load) throws IOException {
        CertificateAuthority oldCa = cluster.ca();
        for (int step = 1; step <= 2; step++) {
            cluster.tls("rotate-ca");
            cluster.deploy(List.of("n1", "n2"));
            Ended early = cluster.inside("tls", "rotate-ca", cluster.pki().toString());
            assertThat(early.exit()).as("%s", early).isEqualTo(6);
            assertThat(early.err()).contains("\n  n3 ").doesNotContain("\n  n2 ");
            cluster.deploy(List.of("n3"));
            if (step == 1) {
                cluster.tls("node", "n5=" + cluster.daemons().get("n1").address());
                assertThat(cluster.inside("tls", "rotate-ca", cluster.pki().toString())
                                .err())
                        .contains("n5 is not a member");
                OperatedCluster.delete(cluster.pki().resolve("n5"));
            }
            load.awaitMore(20);
        }
        SecuredCluster forgotten = cluster.issue(
                oldCa,
                "forgotten",
                CertificateClaims.ofClient(AccessRole.ADMIN, ""),
                Validity.days(1));
        try (ClusterClient open = forgotten.client(ProcessCluster.BOUND)) {
            assertThat(open.barrier().ok()).isTrue();
            cluster.tls("rotate-ca");
            cluster.deploy(SecuredCluster.IDS);
            await().until(() -> open.barrier().code() == ErrorCode.DENIED);
        }
        load.awaitMore(20);
    }

    @Test
    void healthReportsBadCertificatesUntilTheyAreRenewed() throws IOException {
        SecuredCluster cluster = SecuredCluster.start(daemons, directory);
        Files.copy(
                directory.resolve("n2/tls.key"),
                directory.resolve("n1/tls.key"),
                StandardCopyOption.REPLACE_EXISTING);
        daemons.get("n1").signal("HUP");
        awaitDegraded(cluster, "CERTIFICATE_UNUSABLE", "does not match", "3 of 3 voters up");

        for (String id : SecuredCluster.IDS) {
            cluster.issue(
                    cluster.ca(),
                    id,
                    CertificateClaims.ofNode(id, List.of("127.0.0.1")),
                    new Validity(Instant.EPOCH, Validity.days(1).until()));
        }
        cluster.deploy(SecuredCluster.IDS);
        awaitDegraded(cluster, "CERTIFICATE_EXPIRES", "raftctl tls renew DIR n2");

        for (String id : SecuredCluster.IDS) {
            cluster.issue(
                    cluster.ca(),
                    id,
                    CertificateClaims.ofNode(id, List.of("127.0.0.1")),
                    new Validity(Instant.EPOCH, Instant.now().plusSeconds(5)));
            cluster.deploy(List.of(id));
        }
        await().atMost(ProcessCluster.BOUND)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        TlsAccessIT.assertDenied(cluster, "status", "has expired", "tls renew"));

        // This time the nodes get no signal, so they must notice the new files themselves.
        cluster.tls("renew");
        for (String id : SecuredCluster.IDS) {
            cluster.copy(id);
        }
        await().atMost(ProcessCluster.BOUND)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> cluster.inside("health").exit() == 0);
    }

    private static void awaitDegraded(SecuredCluster cluster, String code, String... phrases) {
        await().atMost(ProcessCluster.BOUND).untilAsserted(() -> {
            Ended health = cluster.inside("health");
            assertThat(health.exit()).isEqualTo(5);
            assertThat(health.out()).contains(code).contains(phrases);
        });
        assertThat(cluster.inside("health", "-o", "json").out())
                .contains(code.toLowerCase(Locale.ROOT));
        assertThat(cluster.inside("doctor").out()).contains(code);
    }
}
