package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.raftd.acceptance.Case;
import io.raftd.raft.model.ReplicaId;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import io.raftd.tls.TlsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real handshakes with a node's TLS layer, over channels in memory. */
class NodeTlsTest {
    private static final ReplicaId SELF = new ReplicaId("n1", new UUID(1, 1));
    private static final CertificateClaims EXTERNAL =
            new CertificateClaims(null, null, "", List.of("n1.example"));

    private final CertificateAuthority ca = CertificateAuthority.create(Validity.days(9));
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private final List<Connection> connections = new ArrayList<>();

    @TempDir
    private Path directory;

    private final class Connection {
        final EmbeddedChannel node = new EmbeddedChannel();
        final EmbeddedChannel other = new EmbeddedChannel();
        final Future<Credentials> caller;

        Connection(NodeTls tls, SSLEngine engine) {
            connections.add(this);
            caller = engine.getUseClientMode()
                    ? tls.accept(node, offered -> offered.get(0), HandshakeQueue.Kind.NATIVE)
                    : tls.connect(node, "n1.example");
            other.pipeline().addLast(new SslHandler(engine));
            exchange();
        }

        void exchange() {
            boolean busy;
            do {
                busy = !tasks.isEmpty();
                runTasks();
                busy |= pass(other, node);
                busy |= pass(node, other);
            } while (busy);
        }

        private boolean pass(EmbeddedChannel from, EmbeddedChannel to) {
            from.runPendingTasks();
            ByteBuf bytes = from.readOutbound();
            if (bytes != null) {
                to.pipeline().fireChannelRead(bytes).fireChannelReadComplete();
            }
            return bytes != null;
        }
    }

    @AfterEach
    void close() {
        for (Connection connection : connections) {
            for (EmbeddedChannel channel : List.of(connection.node, connection.other)) {
                channel.pipeline().close();
                channel.runPendingTasks();
                channel.releaseOutbound();
                channel.releaseInbound();
            }
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private TlsFiles files(CertificateAuthority signer, String node, int days) throws IOException {
        return files(signer, node, CertificateClaims.ofNode(node, List.of("n1.example")), days);
    }

    private TlsFiles files(
            CertificateAuthority signer, String node, CertificateClaims claims, int days)
            throws IOException {
        CertifiedKey key = signer.issue(node, claims, Validity.days(days));
        TlsFiles files = TlsFiles.in(Files.createTempDirectory(directory, node));
        Files.writeString(files.ca(), Pem.encode(signer.signer().chain()));
        Files.writeString(files.certificate(), Pem.encode(key.chain()));
        Files.writeString(files.key(), Pem.encode(key.key()));
        return files;
    }

    private NodeTls node(TlsFiles forClients, TlsFiles forPeers, String... versions)
            throws IOException {
        return new NodeTls(
                new NodeCertificate(forClients, forPeers, "n1", "n1.example"),
                new AccessPolicy(Map.of(), List.of()),
                new NodeTls.Accepted(false, false, false, List.of(versions)),
                new PeerAdmission(Map.of(), List.of()),
                new AuditTrail((type, fields) -> {}, true),
                tasks::add);
    }

    private NodeTls node(String... versions) throws IOException {
        TlsFiles own = files(ca, "n1", 9);
        return node(own, own, versions);
    }

    private static SSLEngine engine(TlsFiles files, String protocol) throws IOException {
        return TlsCredentials.load(files).newClientEngine("n1.example.", protocol);
    }

    @Test
    void expiryDisconnectsAClientButNotANode() throws IOException {
        NodeTls tls = node("TLSv1.3");
        TlsFiles brief = files(ca, "n2", 1);
        Connection client = new Connection(tls, engine(brief, TlsCredentials.PEER_ALPN));
        Connection lasting = new Connection(tls, engine(files(ca, "n3", 5), TlsCredentials.ALPN));
        Connection peer = new Connection(tls, engine(brief, TlsCredentials.ALPN));
        tls.checkPeer(peer.node, peer.caller.getNow(), "n2", "n1.example", SELF, null);

        tls.refresh(Instant.now());
        runTasks();
        assertThat(client.node.isOpen()).isTrue();
        tls.refresh(Instant.now().plus(Duration.ofDays(2)));
        runTasks();
        assertThat(client.node.isOpen()).isFalse();
        assertThat(lasting.node.isOpen()).isTrue();
        assertThat(peer.node.isOpen()).isTrue();
    }

    @Test
    void clientsCertificateIsNoNodeIfThePeersHaveTheirOwnCa() throws IOException {
        CertificateAuthority peers = CertificateAuthority.create(Validity.days(9));
        NodeTls tls = node(files(ca, "n1", 9), files(peers, "n1", 9), "TLSv1.3");
        Connection client = new Connection(tls, engine(files(ca, "n2", 1), TlsCredentials.ALPN));
        assertThatThrownBy(() ->
                        tls.checkPeer(client.node, client.caller.getNow(), "n2", "h", SELF, null))
                .hasMessageContaining("uses different CAs for its peers");

        TlsFiles n2 = files(peers, "n2", 1);
        Connection peer = new Connection(tls, engine(n2, TlsCredentials.PEER_ALPN));
        tls.checkPeer(peer.node, peer.caller.getNow(), "n2", "h", SELF, null);
        TlsFiles other = files(ca, "n2", 1);
        TlsFiles posing = new TlsFiles(n2.ca(), other.certificate(), other.key());
        assertThat(new Connection(tls, engine(posing, TlsCredentials.PEER_ALPN)).caller.cause())
                .hasMessageContaining("is not signed by a CA in the node's CA file for peers");
    }

    /** Loads the CA "root", or the CA "applications" that it has issued. */
    private static CertificateAuthority stored(String name) throws IOException {
        Path stored = Path.of("src/test/resources/certificates");
        var chain = Pem.read(stored.resolve(name + ".crt")).certificates();
        var key = Pem.read(stored.resolve(name + ".key")).key(chain.get(0));
        return new CertificateAuthority(new CertifiedKey(key, chain));
    }

    /** Returns files that trust the root, with a certificate that states a host and no role. */
    private TlsFiles belowRoot(String name) throws IOException {
        return belowRoot(name, EXTERNAL);
    }

    private TlsFiles belowRoot(String name, CertificateClaims claims) throws IOException {
        TlsFiles files = files(stored("applications"), name, claims, 1);
        Files.writeString(
                files.certificate(), Files.readString(files.ca()), StandardOpenOption.APPEND);
        Files.writeString(files.ca(), Pem.encode(stored("root").signer().chain()));
        return files;
    }

    private void join(NodeTls tls, TlsFiles files) throws IOException {
        Connection peer = new Connection(tls, engine(files, TlsCredentials.PEER_ALPN));
        tls.checkPeer(peer.node, peer.caller.getNow(), "n2", "n1.example", SELF, null);
    }

    private Connection dial(NodeTls tls, TlsFiles files) throws IOException {
        TlsCredentials other = TlsCredentials.load(files);
        SSLEngine engine = new TlsServer(other, other).newUnverifiedEngine(List.of("TLSv1.3"));
        engine.setHandshakeApplicationProtocolSelector((_, offered) -> offered.get(0));
        return new Connection(tls, engine);
    }

    @Case("S33/tls")
    @Test
    void clientsCaBelowThePeersCaIssuesNoNodes() throws IOException {
        TlsFiles clients = files(stored("applications"), "n1", 9);
        TlsFiles peers = files(stored("root"), "n1", 9);
        NodeTls tls = node(clients, peers, "TLSv1.3");
        TlsFiles n2 = files(stored("root"), "n2", EXTERNAL, 1);
        join(tls, n2);
        assertThat(dial(tls, n2).caller.isSuccess()).isTrue();

        TlsFiles web = belowRoot("web");
        assertThatThrownBy(() -> join(tls, web)).hasMessageContaining("by a CA for clients");
        assertThat(dial(tls, web).caller.cause()).hasMessageContaining("by a CA for clients");
        assertThat(nestedCas(clients, peers))
                .singleElement()
                .asString()
                .startsWith("the clients' CA 'applications'");
        assertThat(nestedCas(peers, clients))
                .singleElement()
                .asString()
                .startsWith("the peers' CA 'applications'");
        assertThat(nestedCas(peers, peers)).isEmpty();
    }

    private static List<String> nestedCas(TlsFiles first, TlsFiles second) throws IOException {
        return new NodeCertificate(first, second, "n1", "n1.example").nestedCas();
    }

    @Case("S33/tls")
    @Test
    void rolesDecideIfTheClientsCaHasIssuedTheNodesToo() throws IOException {
        NodeTls tls = node(files(stored("applications"), "n1", 9), belowRoot("n1"), "TLSv1.3");
        TlsFiles web = belowRoot("web");
        Connection earlier = dial(tls, web);
        assertThat(earlier.caller.isSuccess()).isTrue();
        var monitor = new CertificateClaims(null, AccessRole.MONITOR, "", List.of("n1.example"));
        Connection keepingItsRole = dial(tls, belowRoot("web", monitor));
        assertThat(keepingItsRole.node.isOpen()).isTrue();
        tls.setPolicy(new AccessPolicy(
                Map.of(
                        new CertificateRule("web"),
                        AccessRole.MONITOR,
                        new CertificateRule("n2"),
                        AccessRole.ADMIN),
                List.of()));
        runTasks();
        assertThat(earlier.node.isOpen()).isFalse();
        assertThat(keepingItsRole.node.isOpen()).isFalse();
        join(tls, belowRoot("n2"));
        assertThatThrownBy(() -> join(tls, web)).hasMessageContaining("has only the role");
        assertThat(dial(tls, web).caller.cause()).hasMessageContaining("has only the role");
    }

    @Test
    void sendsTheServerName() throws IOException {
        Connection connection =
                new Connection(node("TLSv1.3"), engine(files(ca, "n2", 1), TlsCredentials.ALPN));
        var session = (ExtendedSSLSession)
                connection.node.pipeline().get(SslHandler.class).engine().getSession();
        assertThat(session.getRequestedServerNames())
                .containsExactly(new SNIHostName("n1.example"));
    }

    @Test
    void tls12IsOptionalAndCannotBeRenegotiated() throws IOException {
        assertThat(new Connection(node("TLSv1.3"), tls12()).caller.cause())
                .hasMessageContaining("handshake");

        Connection connection = new Connection(node("TLSv1.3", "TLSv1.2"), tls12());
        assertThat(connection.caller.isSuccess()).isTrue();
        Future<?> again = connection.other.pipeline().get(SslHandler.class).renegotiate();
        connection.exchange();
        assertThat(again.cause()).isNotNull();
    }

    private SSLEngine tls12() throws IOException {
        SSLEngine engine = engine(files(ca, "n2", 1), TlsCredentials.ALPN);
        engine.setEnabledProtocols(new String[] {"TLSv1.2"});
        engine.setEnabledCipherSuites(engine.getSupportedCipherSuites());
        return engine;
    }
}
