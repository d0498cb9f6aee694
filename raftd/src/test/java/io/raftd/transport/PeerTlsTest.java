package io.raftd.transport;

import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.acceptance.Case;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.AccessPolicy;
import io.raftd.security.AuditTrail;
import io.raftd.security.CertificateRule;
import io.raftd.security.HandshakeQueue;
import io.raftd.security.NodeCertificate;
import io.raftd.security.NodeTls;
import io.raftd.security.PeerAdmission;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects nodes over TLS, and checks that both ends verify the identity of the other. */
class PeerTlsTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final ReplicaId N4 = new ReplicaId("n4", new UUID(40, 41));

    private final CertificateAuthority ca = CertificateAuthority.create(Validity.days(9));
    private final ExecutorService handshakes = Executors.newSingleThreadExecutor();
    private final List<TestNode> nodes = new ArrayList<>();
    private final List<String> audited = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
        handshakes.shutdownNow();
    }

    private NodeTls ofNode(String id) throws IOException {
        return tls(id, CertificateClaims.ofNode(id, List.of("elsewhere.example")));
    }

    private NodeTls external(String name, String host) throws IOException {
        return tls(name, new CertificateClaims(null, null, "", List.of(host)));
    }

    private NodeTls tls(String name, CertificateClaims claims) throws IOException {
        CertifiedKey key = ca.issue(name, claims, Validity.days(1));
        Path files = Files.createTempDirectory(directory, name);
        Files.writeString(files.resolve(TlsFiles.CA), Pem.encode(ca.signer().chain()));
        Files.writeString(files.resolve(TlsFiles.CERTIFICATE), Pem.encode(key.chain()));
        Files.writeString(files.resolve(TlsFiles.KEY), Pem.encode(key.key()));
        return new NodeTls(
                new NodeCertificate(
                        TlsFiles.in(files),
                        TlsFiles.in(files),
                        name,
                        claims.hosts().get(0)),
                new AccessPolicy(Map.of(), List.of()),
                new NodeTls.Accepted(false, false, false, List.of("TLSv1.3")),
                new PeerAdmission(Map.of(), List.of()),
                new AuditTrail(
                        (type, fields) ->
                                audited.add(fields.get("who") + ": " + fields.get("action")),
                        true),
                handshakes);
    }

    private TestNode start(ReplicaId self, @Nullable NodeTls tls) {
        TestNode node = new TestNode(self, SampleMessages.CLUSTER, 0, 1000, tls);
        nodes.add(node);
        return node;
    }

    private static void assertConnects(TestNode from, TestNode to) {
        from.connect(to.member());
        from.sendUntilReceived(timeoutNow(from.self, to.self, 7), to);
    }

    private static void assertRefused(TestNode from, TestNode to, String problem) {
        from.connect(to.member());
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(from.problems()).singleElement().asString().contains(problem));
    }

    @Test
    void nodeCertificateIsAcceptedOnlyForItsIdOnBothEnds() throws IOException {
        TestNode n1 = start(SampleMessages.N1, ofNode("n1"));
        TestNode n4 = start(N4, ofNode("n2"));
        assertRefused(n4, n1, "does not belong to node n4");
        assertRefused(n1, n4, "does not belong to node n4");
        assertThat(n1.met).isEmpty();
        assertThat(n4.met).isEmpty();
        assertThat(audited).contains("n2: connect as node n4");
        assertConnects(start(SampleMessages.N2, ofNode("n2")), n1);
    }

    @Test
    void removedIdConnectsWithANewDiskOnlyToANodeWithoutALeader() throws IOException {
        TestNode n1 = start(SampleMessages.N1, ofNode("n1"));
        n1.configure(new Configuration(
                Configuration.of(List.of(n1.member())).current(),
                null,
                List.of(new ReplicaId("n4", new UUID(1, 1))),
                null));
        TestNode n4 = start(N4, ofNode("n4"));
        assertRefused(n4, n1, "n4 is not a member");
        assertThat(n4.removed).isEmpty();
        n1.loseLeader();
        assertConnects(n4, n1);
    }

    @Test
    @Case("S57/admission")
    void nodeCannotApplyUnderAnIdThatItsCertificateLacks() throws IOException {
        TestNode n1 = start(SampleMessages.N1, ofNode("n1"));
        TestNode n4 = start(N4, ofNode("n2"));
        BootstrapMessage greeting = new BootstrapMessage.Greeting(
                N4, n4.member().address(), null, List.of(), List.of());
        await().atMost(SOON)
                .until(() -> n4.onLoop(() -> {
                    n4.links.send(n1.member().address(), greeting);
                    n4.links.flush();
                    return audited.contains("n2: connect as node n4") || !n1.received.isEmpty();
                }));
        assertThat(n1.received).isEmpty();
    }

    @Test
    void externalCertificateMustListTheMembersHost() throws IOException {
        TestNode n1 = start(SampleMessages.N1, external("a", "127.0.0.1"));
        TestNode impostor = start(SampleMessages.N2, external("b", "laptop.example"));
        assertRefused(impostor, n1, "does not list the host 127.0.0.1");
        assertRefused(n1, impostor, "does not list the host 127.0.0.1");
        assertConnects(start(SampleMessages.N2, external("c", "127.0.0.1")), n1);
    }

    @Test
    void externalCertificateOfUnknownNodeNeedsTheAdminRole() throws IOException {
        NodeTls tls = ofNode("n1");
        TestNode n1 = start(SampleMessages.N1, tls);
        TestNode n4 = start(N4, external("new", "127.0.0.1"));
        assertRefused(n4, n1, "claims to be n4, a node that n1 does not know");
        tls.setPolicy(new AccessPolicy(
                Map.of(new CertificateRule("CN=new"), AccessRole.ADMIN), List.of()));
        assertConnects(n4, n1);
    }

    @Test
    void clientOnAMembersHostCannotActAsThatMember() throws IOException {
        NodeTls tls = ofNode("n1");
        tls.setPolicy(new AccessPolicy(
                Map.of(new CertificateRule("agent"), AccessRole.READER), List.of()));
        assertRefused(
                start(SampleMessages.N2, external("agent", "127.0.0.1")),
                start(SampleMessages.N1, tls),
                "has only the role reader");
    }

    @Test
    void denyingANodeClosesItsConnections() throws IOException {
        NodeTls tls = ofNode("n1");
        TestNode n1 = start(SampleMessages.N1, tls);
        TestNode n2 = start(SampleMessages.N2, ofNode("n2"));
        assertConnects(n1, n2);
        assertConnects(n2, n1);
        tls.setPolicy(new AccessPolicy(Map.of(), List.of(new CertificateRule("n2"))));
        assertRefused(n1, n2, "deny list");
        assertRefused(n2, n1, "deny list");
    }

    @Test
    void securedNodeNeverFallsBackToPlain() throws IOException {
        TestNode n1 = start(SampleMessages.N1, ofNode("n1"));
        TestNode n2 = start(SampleMessages.N2, null);
        assertRefused(n1, n2, "does not use TLS");
        assertRefused(n2, n1, "requires TLS");
        assertThat(n1.met).isEmpty();
        assertThat(n2.met).isEmpty();
    }

    @Test
    void onlyTheOtherSidesOwnDelayCountsTowardsTheTimeout() throws IOException {
        NodeTls tls = ofNode("n2");
        TestNode node = start(SampleMessages.N2, tls);
        Semaphore busy = new Semaphore(0);
        handshakes.execute(busy::acquireUninterruptibly);
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(new Handshake(node.listener));
        tls.handshakes().executorFor(channel, HandshakeQueue.Kind.OTHER).execute(() -> {});
        passTimeout(channel);
        busy.release();
        assertThat(channel.isOpen()).isTrue();

        await().atMost(SOON).until(() -> !tls.handshakes().holds(channel));
        passTimeout(channel);
        assertThat(channel.isOpen()).isFalse();
    }

    private static void passTimeout(EmbeddedChannel channel) {
        for (long ms = 0; ms < Handshake.TIMEOUT_MS; ms += 100) {
            channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
    }
}
