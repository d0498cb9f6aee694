package io.raftd.security;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.NodeCertificate.InUse;
import io.raftd.text.Step;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.CertificatePath;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TrustedAuthorities;
import io.raftd.tls.TrustedAuthorities.Side;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds TLS to a node's connections and authenticates the other side. When the CAs or the access
 * policy change, or a client's certificate expires, this class closes the connections that are no
 * longer allowed. This class is thread-safe.
 */
public final class NodeTls {
    private static final Logger log = LoggerFactory.getLogger(NodeTls.class);

    private final NodeCertificate certificate;
    private final Accepted accepted;
    private final PeerAdmission peers;
    private final AuditTrail audit;
    private final Executor thread;
    private final HandshakeQueue queue;
    private final Map<Channel, Admitted> admitted = new ConcurrentHashMap<>();
    private final TlsWarnings warnings = new TlsWarnings();
    private volatile AccessPolicy policy;

    /**
     * The kinds of connection that a node accepts.
     *
     * @param plain whether connections without TLS are allowed too
     * @param anonymous whether clients with TLS need no certificate
     * @param open whether such clients need no login either while authentication is off
     * @param tlsVersions the JDK's names of the allowed versions
     */
    public record Accepted(
            boolean plain, boolean anonymous, boolean open, List<String> tlsVersions) {}

    /**
     * What the other side presented in a handshake.
     *
     * @param asPeer whether the connection uses the peers' certificate and CAs
     */
    private record Presented(List<X509Certificate> chain, Side side, boolean asPeer, Instant at) {}

    /**
     * The check that admitted an open connection.
     *
     * @param isNode whether this node has dialled the other side, or that has proved to be a node
     */
    private record Admitted(
            Presented presented,
            CertificatePath path,
            @Nullable AccessRole role,
            boolean isNode) {}

    /**
     * Creates the TLS layer of a node.
     *
     * @param thread a single thread for cryptography
     */
    public NodeTls(
            NodeCertificate certificate,
            AccessPolicy policy,
            Accepted accepted,
            PeerAdmission peers,
            AuditTrail audit,
            Executor thread) {
        this.certificate = certificate;
        this.policy = policy;
        this.accepted = accepted;
        this.peers = peers;
        this.audit = audit;
        this.thread = thread;
        queue = new HandshakeQueue(thread);
        restartWarnings();
    }

    public HandshakeQueue handshakes() {
        return queue;
    }

    public boolean acceptsPlain() {
        return accepted.plain;
    }

    /**
     * Checks the caller's claim to be node {@code id} at {@code host}. Throws if the check fails.
     */
    public void checkPeer(
            Channel channel,
            Credentials caller,
            String id,
            String host,
            ReplicaId self,
            @Nullable Configuration members)
            throws TlsException {
        if (!caller.secured()) {
            // The node has accepted this plain connection because of --accept-plain.
            return;
        }
        if (caller.certificate() == null) {
            throw new TlsException(
                    "a node needs a certificate, but " + id + " sent none",
                    "start " + id + " with --tls DIR");
        }
        X509Certificate presented = caller.certificate().x509();
        InUse own = certificate.inUse();
        Admitted facts = admitted.get(channel);
        if (own.separatesCas() && (facts == null || !facts.presented.asPeer)) {
            throw new TlsException(
                    Certificates.describe(presented) + " was presented as a client certificate,"
                            + " but "
                            + self.node() + " uses different CAs for its peers",
                    "upgrade " + id + ", and give it --peer-cacert, --peer-cert and --peer-key");
        }
        if (facts == null) {
            throw new TlsException(
                    "the connection from " + id + " has closed", "wait for it to reconnect");
        }
        checkMayBeNode(facts.path, facts.role);
        peers.check(presented, isVouchedFor(facts.path, facts.role), id, host, self, members);
        admitted.computeIfPresent(
                channel, (_, was) -> new Admitted(was.presented, was.path, was.role, true));
    }

    private boolean isVouchedFor(CertificatePath path, @Nullable AccessRole role) {
        return role == AccessRole.ADMIN || certificate.inUse().isOnlyForPeers(path);
    }

    /** Throws if a verified certificate is only a client's, whichever side has dialled. */
    private void checkMayBeNode(CertificatePath path, @Nullable AccessRole role)
            throws TlsException {
        X509Certificate leaf = path.certificates().getFirst();
        if (path.certificates().stream().anyMatch(certificate.inUse()::isOnlyForClients)) {
            throw new TlsException(
                    Certificates.describe(leaf) + " was issued by a CA for clients only",
                    Step.note("if it belongs to a node, give that node a --peer-cert issued by the"
                            + " peers' CA"));
        }
        if (!isVouchedFor(path, role) && policy.lists(leaf)) {
            throw new TlsException(
                    Certificates.describe(leaf) + " has only the role " + role
                            + ", but a node needs the role admin",
                    Step.note("if this is a node's certificate, give the certificate the admin"
                            + " role in the [roles] section of the configuration of "
                            + certificate.node()));
        }
    }

    public TlsStatus status() {
        TlsStatus.Builder status = certificate.status().toBuilder()
                .setAcceptsPlain(accepted.plain)
                .setOptionalCertificates(accepted.anonymous && accepted.open);
        warnings.addTo(status);
        return status.build();
    }

    /** Returns the caller of a plain connection, or throws if the node requires TLS. */
    public Credentials acceptPlain(Channel channel) throws TlsException {
        if (!accepted.plain) {
            throw audited(
                    channel,
                    List.of(),
                    new TlsException(
                            "the node requires TLS with a certificate signed by '" + clientCa()
                                    + "', but the connection is unencrypted",
                            "run again with --tls DIR"));
        }
        return Credentials.plain(channel, audit);
    }

    /**
     * Starts TLS on an accepted connection. Do not act on any input from the connection until the
     * future has succeeded. The future may never complete if the connection closes.
     *
     * @param selector chooses among the offered ALPN names, on the thread for cryptography
     */
    public Future<Credentials> accept(
            Channel channel, Function<List<String>, String> selector, HandshakeQueue.Kind kind) {
        SSLEngine engine = certificate.inUse().server().newUnverifiedEngine(accepted.tlsVersions);
        engine.setHandshakeApplicationProtocolSelector((_, offered) -> selector.apply(offered));
        return secure(channel, engine, Side.CLIENT, kind);
    }

    /**
     * Starts TLS on a connection to a peer at {@code host}. The future works as in {@link #accept}.
     * It fails with NotSslRecordException if the other node does not use TLS.
     */
    public Future<Credentials> connect(Channel channel, String host) {
        SSLEngine engine =
                certificate.inUse().forPeers().newClientEngine(host, TlsCredentials.PEER_ALPN);
        return secure(channel, engine, Side.SERVER, null);
    }

    private Future<Credentials> secure(
            Channel channel, SSLEngine engine, Side other, HandshakeQueue.@Nullable Kind kind) {
        Executor executor = queue.executorFor(channel, kind);
        SslHandler handler = new SslHandler(engine, executor);
        if (other == Side.CLIENT) {
            // The listener has its own timeout, which leaves out the node's pauses and queue.
            handler.setHandshakeTimeoutMillis(0);
        }
        Promise<Credentials> result = channel.eventLoop().newPromise();
        handler.handshakeFuture().addListener(handshake -> {
            if (!handshake.isSuccess()) {
                result.tryFailure(explain(channel, handshake.cause(), other));
                return;
            }
            executor.execute(() -> {
                List<X509Certificate> chain = Certificates.presented(engine.getSession());
                boolean asPeer = other == Side.SERVER
                        || TlsCredentials.PEER_ALPN.equals(engine.getApplicationProtocol());
                try {
                    result.trySuccess(
                            admit(channel, new Presented(chain, other, asPeer, Instant.now())));
                } catch (TlsException e) {
                    result.tryFailure(audited(channel, chain, e));
                } catch (RuntimeException e) {
                    result.tryFailure(e);
                }
            });
        });
        channel.pipeline().addFirst(new HandshakeGuard(result), handler);
        return result;
    }

    /** Audits and explains a handshake that one side rejected. Returns other failures unchanged. */
    private Throwable explain(Channel channel, Throwable failure, Side other) {
        TlsException refusal = TlsException.within(failure);
        if (refusal == null && failure instanceof SSLHandshakeException) {
            refusal = new TlsException(
                    "the TLS handshake with this node's "
                            + Certificates.describe(
                                    credentials(other == Side.SERVER).chain().getFirst())
                            + " failed: "
                            + Certificates.shorten(String.valueOf(failure.getMessage())),
                    "on the other side, run: raftctl tls show DIR");
        }
        return refusal == null ? failure : audited(channel, List.of(), refusal);
    }

    private TlsCredentials credentials(boolean forPeers) {
        return forPeers ? certificate.inUse().forPeers() : certificate.inUse().forClients();
    }

    private Credentials admit(Channel channel, Presented presented) throws TlsException {
        String host = Credentials.hostOf(channel);
        if (presented.chain.isEmpty() && accepted.anonymous && !presented.asPeer) {
            return new Credentials(host, true, null, null, false, !accepted.open, audit);
        }
        if (presented.chain.isEmpty()) {
            throw new TlsException(
                    "the node requires a certificate signed by '" + clientCa()
                            + "', but the client sent none",
                    "run again with --tls DIR");
        }
        X509Certificate leaf = presented.chain.getFirst();
        CertificatePath path = verify(presented, presented.at);
        AccessRole role = policy.givenRole(leaf);
        if (presented.side == Side.SERVER) {
            checkMayBeNode(path, role);
        }
        warnings.admitted(policy, leaf);
        admitted.put(channel, new Admitted(presented, path, role, presented.side == Side.SERVER));
        channel.closeFuture().addListener(_ -> admitted.remove(channel));
        CertificateClaims claims = CertificateClaims.of(leaf);
        Rights rights = role == null ? null : Rights.of(role, claims.prefix());
        return new Credentials(
                host,
                true,
                new Credentials.Certified(leaf, claims.node(), rights),
                null,
                false,
                false,
                audit);
    }

    private String clientCa() {
        InUse own = certificate.inUse();
        return own.separatesCas()
                ? Certificates.name(
                        own.forClients().authorities().certificates().getFirst())
                : own.status().getSigner();
    }

    private CertificatePath verify(Presented presented, Instant at) throws TlsException {
        // Unauthenticated callers see the refusal, so it must not reveal the CA file's path.
        TrustedAuthorities trusted = new TrustedAuthorities(
                credentials(presented.asPeer).authorities().certificates(),
                presented.asPeer && certificate.inUse().separatesCas()
                        ? "the node's CA file for peers"
                        : "the node's CA file");
        CertificatePath path = trusted.verify(presented.chain, presented.side, at);
        warnings.verified(presented.chain.getFirst());
        return path;
    }

    private TlsException audited(
            Channel channel, List<X509Certificate> chain, TlsException refusal) {
        audit.record(
                chain.isEmpty() ? null : Certificates.shortName(chain.getFirst()),
                Credentials.hostOf(channel),
                AuditTrail.CONNECT,
                ErrorCode.DENIED,
                refusal.advice().problem());
        return refusal;
    }

    /**
     * Rereads the certificate files, and disconnects the clients whose certificates have expired.
     * This call may block.
     */
    public void refresh(Instant now) {
        if (certificate.reload()) {
            restartWarnings();
            recheck(_ -> true, now);
        } else {
            recheck(facts -> !facts.isNode && now.isAfter(facts.path.validUntil()), now);
        }
    }

    public void setPolicy(AccessPolicy changed) {
        warnings.reloaded("");
        if (!changed.equals(policy)) {
            policy = changed;
            log.info("reloaded the 'deny' and [roles] settings");
            restartWarnings();
            recheck(_ -> true, Instant.now());
        }
    }

    /** Reports in the node's status that the old rules stay in force, until the next reload. */
    public void reloadFailed(String cause) {
        warnings.reloaded(cause);
    }

    private void restartWarnings() {
        warnings.restart(policy.flaws(certificate));
        certificate.nestedCas().forEach(log::warn);
    }

    /**
     * Checks admitted connections again. The iteration runs on the handshake thread, after that
     * thread's current task. It therefore includes a connection that is being admitted at the time
     * of this call.
     */
    private void recheck(Predicate<Admitted> which, Instant now) {
        thread.execute(() -> admitted.forEach((channel, facts) -> {
            if (which.test(facts)) {
                thread.execute(() -> recheck(channel, facts, now));
            }
        }));
    }

    /**
     * Closes a connection whose rights have changed. The node sends no refusal, because the other
     * side may have a new certificate and should reconnect.
     *
     * <p>A node's certificate need only have been valid at the time of the handshake. A cluster
     * whose certificates expire thus keeps its quorum until they are renewed.
     */
    private void recheck(Channel channel, Admitted facts, Instant now) {
        Presented presented = facts.presented;
        boolean unchanged = false;
        try {
            boolean asAtHandshake = facts.isNode || now.isBefore(presented.at);
            CertificatePath path = verify(presented, asAtHandshake ? presented.at : now);
            if (facts.isNode) {
                checkMayBeNode(path, facts.role);
            }
            unchanged = policy.givenRole(presented.chain.getFirst()) == facts.role;
            warnings.admitted(policy, presented.chain.getFirst());
            admitted.computeIfPresent(
                    channel, (_, was) -> new Admitted(presented, path, was.role, was.isNode));
        } catch (TlsException e) {
            log.info(
                    "closing the connection with {}: {}",
                    Credentials.hostOf(channel),
                    e.getMessage());
        } finally {
            if (!unchanged) {
                channel.close();
            }
        }
    }
}
