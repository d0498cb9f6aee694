package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.acceptance.Case;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that one raftd process keeps serving clients despite invalid or oversized input. */
@Tag("slow")
class HostileBytesTest {
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(4);

    @RegisterExtension
    final LiveCluster cluster = new LiveCluster(null, "--election-timeout=200ms");

    private final ExecutorService attackers = Executors.newFixedThreadPool(4);
    private LiveNode node;

    @BeforeEach
    void prepare() {
        node = cluster.add("n1", "--bootstrap=" + cluster.bootstrapList(1));
    }

    private ClusterClient connect(@Nullable TlsCredentials tls) {
        return new ClusterClient(new ClientOptions(
                Endpoint.parseList(node.address()),
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                tls));
    }

    @AfterEach
    void stopAttackers() {
        attackers.shutdownNow();
    }

    private static Outcome put(ClusterClient client, int bytes) {
        return client.put(ByteString.copyFromUtf8("k"), ByteString.copyFrom(new byte[bytes]));
    }

    @Case("S44")
    @Test
    void servesClientsDuringFlood() throws Exception {
        node.start();
        try (ClusterClient client = connect(null)) {
            assertServedDuringFlood(client);
        }
        assertThat(node.stderr()
                        .lines()
                        .filter(line -> line.contains("refused"))
                        .count())
                .as("log lines about refusals")
                .isBetween(1L, 5L);
        node.stop();
    }

    /** raftctl's {@code TlsFloodIT} adds thousands of unfinished handshakes. */
    @Case("S44/tls")
    @Test
    void servesClientsDuringFloodOfTlsPort() throws Exception {
        CertificateAuthority ca = CertificateAuthority.create(Validity.days(2));
        Path own = issue(ca, "n1", CertificateClaims.ofNode("n1", List.of("127.0.0.1")));
        Path admin = issue(ca, "admin", CertificateClaims.ofClient(AccessRole.ADMIN, ""));
        node.setExtraOptions(List.of("--tls=" + own));
        node.start();
        TlsCredentials tls = TlsCredentials.load(TlsFiles.in(admin));
        try (ClusterClient client = connect(tls)) {
            assertServedDuringFlood(client);
        }
        try (ClusterClient later = connect(tls)) {
            assertThat(put(later, 1).code()).isEqualTo(ErrorCode.OK);
        }
        node.stop();
    }

    private Path issue(CertificateAuthority ca, String name, CertificateClaims claims)
            throws IOException {
        CertifiedKey key = ca.issue(name, claims, Validity.days(1));
        Path files = Files.createDirectories(cluster.directory().resolve("pki").resolve(name));
        Files.writeString(files.resolve(TlsFiles.CA), Pem.encode(ca.signer().chain()));
        Files.writeString(files.resolve(TlsFiles.CERTIFICATE), Pem.encode(key.chain()));
        Files.writeString(files.resolve(TlsFiles.KEY), Pem.encode(key.key()));
        return files;
    }

    private void assertServedDuringFlood(ClusterClient client) throws Exception {
        assertThat(put(client, 1).code()).isEqualTo(ErrorCode.OK);
        List<Endpoint> targets = Endpoint.parseList(node.address());
        long until = System.nanoTime() + ATTACK_NS;
        List<Future<Integer>> attacks = new ArrayList<>();
        for (int seed = 0; seed < 4; seed++) {
            attacks.add(attackers.submit(new Attacker(targets, seed, until, 0)));
        }
        int served = 0;
        while (System.nanoTime() - until < 0) {
            Outcome outcome = put(client, 1000);
            assertThat(outcome.code()).as(outcome.message()).isEqualTo(ErrorCode.OK);
            served++;
        }
        for (Future<Integer> attack : attacks) {
            assertThat(attack.get(60, TimeUnit.SECONDS)).isPositive();
        }
        assertThat(served).isPositive();
        assertThat(node.stderr()).doesNotContain("unexpected error");
    }

    @Test
    void clientStaysUsableAfterOversizedRequest() {
        node.start();
        try (ClusterClient client = connect(null)) {
            assertThat(put(client, (1536 << 10) - 1).code()).isEqualTo(ErrorCode.OK);
            assertThat(put(client, 1536 << 10).code()).isEqualTo(ErrorCode.TOO_LARGE);
            assertThat(put(client, 1 << 21).code()).isEqualTo(ErrorCode.TOO_LARGE);
            assertThat(put(client, 1).code()).isEqualTo(ErrorCode.OK);
        }
    }
}
