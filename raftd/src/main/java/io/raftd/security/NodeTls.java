package io.raftd.security;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import io.raftd.tls.TrustedAuthorities;
import io.raftd.tls.TrustedAuthorities.Side;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds TLS to a node's connections and authenticates the other side. When the CAs or the access
 * policy change, this class closes the connections that are no longer allowed. This class is
 * thread-safe.
 */
public final class NodeTls {
    private static final Logger log = LoggerFactory.getLogger(NodeTls.class);

    private final NodeCertificate certificate;
    private final boolean acceptsPlain;
    private final PeerAdmission peers;
    private final AuditTrail audit;
    private final Executor thread;
    private final HandshakeQueue queue;
    private final Map<Channel, Admitted> admitted = new ConcurrentHashMap<>();
    private volatile AccessPolicy policy;

    /** The inputs and the result of the certificate check that admitted an open connection. */
    private record Admitted(List<X509Certificate> chain, Side side, Instant at, AccessRole role) {}

    /**
     * Creates the TLS layer of a node.
     *
     * @param acceptsPlain whether connections without TLS are allowed too
     * @param thread a single thread for cryptography
     */
    public NodeTls(
            NodeCertificate certificate,
            AccessPolicy policy,
            boolean acceptsPlain,
            PeerAdmission peers,
            AuditTrail audit,
            Executor thread) {
        this.certificate = certificate;
        this.policy = policy;
        this.acceptsPlain = acceptsPlain;
        this.peers = peers;
        this.audit = audit;
        this.thread = thread;
        queue = new HandshakeQueue(thread);
    }

    public boolean acceptsPlain() {
        return acceptsPlain;
    }

    /**
     * Checks the caller's claim to be node {@code id} at {@code host}. Throws if the check fails.
     */
    public void checkPeer(
            Caller caller, String id, String host, ReplicaId self, @Nullable Configuration members)
            throws TlsException {
        if (caller.certificate() != null
                && caller.role() != AccessRole.ADMIN
                && policy.lists(caller.certificate())) {
            throw new TlsException(
                    Certificates.describe(caller.certificate()) + " has only the role "
                            + caller.role(),
                    "if it is a node, map it to admin under [roles] on " + self.node());
        }
        peers.check(caller, id, host, self, members);
    }

    public AuditTrail audit() {
        return audit;
    }

    public TlsStatus status() {
        return certificate.status().toBuilder().setAcceptsPlain(acceptsPlain).build();
    }

    /** Returns the caller of a plain connection, or throws if the node requires TLS. */
    public Caller acceptPlain(Channel channel) throws TlsException {
        if (!acceptsPlain) {
            throw audited(
                    channel,
                    List.of(),
                    new TlsException(
                            "the node requires TLS with a certificate signed by '"
                                    + status().getSigner() + "', but the connection is plain",
                            "run again with --tls DIR"));
        }
        return new Caller(null, AccessRole.ADMIN, ByteString.EMPTY, Caller.hostOf(channel), audit);
    }

    /**
     * Starts TLS on an accepted connection. Do not act on any input from the connection until the
     * future has succeeded. The future may never complete if the connection closes.
     *
     * @param protocols the supported ALPN names, preferred first
     * @param urgent whether this handshake may overtake others
     */
    public Future<Caller> accept(Channel channel, List<String> protocols, boolean urgent) {
        SSLEngine engine = certificate.credentials().newUnverifiedServerEngine();
        engine.setHandshakeApplicationProtocolSelector((unused, offered) ->
                protocols.stream().filter(offered::contains).findFirst().orElse(""));
        return secure(channel, engine, Side.CLIENT, urgent);
    }

    /**
     * Starts TLS on an outgoing connection. The future works as in {@link #accept}. It fails with
     * NotSslRecordException if the other node does not use TLS.
     */
    public Future<Caller> connect(Channel channel) {
        return secure(channel, certificate.credentials().newClientEngine(), Side.SERVER, true);
    }

    private Future<Caller> secure(Channel channel, SSLEngine engine, Side other, boolean urgent) {
        Executor executor = queue.executorFor(channel, urgent);
        SslHandler handler = new SslHandler(engine, executor);
        Promise<Caller> result = channel.eventLoop().newPromise();
        handler.handshakeFuture().addListener(handshake -> {
            if (!handshake.isSuccess()) {
                result.tryFailure(explain(channel, handshake.cause()));
                return;
            }
            executor.execute(() -> {
                List<X509Certificate> chain = Certificates.presented(engine.getSession());
                try {
                    result.trySuccess(admit(channel, chain, other));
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
    private Throwable explain(Channel channel, Throwable failure) {
        TlsException refusal = TlsException.within(failure);
        if (refusal == null && failure instanceof SSLHandshakeException) {
            refusal = new TlsException(
                    "the TLS handshake with this node's "
                            + Certificates.describe(
                                    certificate.credentials().chain().get(0)) + " failed: "
                            + Certificates.shorten(String.valueOf(failure.getMessage())),
                    "on the other side, run: raftctl tls show DIR");
        }
        return refusal == null ? failure : audited(channel, List.of(), refusal);
    }

    private Caller admit(Channel channel, List<X509Certificate> chain, Side side)
            throws TlsException {
        if (chain.isEmpty()) {
            throw new TlsException(
                    "the node requires a certificate signed by '" + status().getSigner()
                            + "', but the client sent none",
                    "run again with --tls DIR");
        }
        Instant now = Instant.now();
        AccessRole role = verify(chain, side, now);
        admitted.put(channel, new Admitted(chain, side, now, role));
        channel.closeFuture().addListener(closed -> admitted.remove(channel));
        ByteString prefix =
                ByteString.copyFromUtf8(CertificateClaims.of(chain.get(0)).prefix());
        return new Caller(chain.get(0), role, prefix, Caller.hostOf(channel), audit);
    }

    private AccessRole verify(List<X509Certificate> chain, Side side, Instant at)
            throws TlsException {
        // Unauthenticated callers see the refusal, so it must not reveal the CA file's path.
        new TrustedAuthorities(
                        certificate.credentials().authorities().certificates(),
                        "the node's CA file")
                .verify(chain, side, at);
        return policy.roleOf(chain.get(0));
    }

    private TlsException audited(
            Channel channel, List<X509Certificate> chain, TlsException refusal) {
        audit.record(
                chain.isEmpty() ? null : chain.get(0),
                Caller.hostOf(channel),
                AuditTrail.CONNECT,
                ErrorCode.DENIED,
                refusal.getMessage());
        return refusal;
    }

    /** Rereads the certificate files. This call may block. */
    public void reloadFiles() {
        if (certificate.reload()) {
            recheckAll();
        }
    }

    public void setPolicy(AccessPolicy changed) {
        if (!changed.equals(policy)) {
            policy = changed;
            log.info("deny and [roles] reloaded");
            recheckAll();
        }
    }

    /**
     * Checks all admitted connections again. The iteration runs on the handshake thread, after that
     * thread's current task. It therefore includes a connection that is being admitted at the time
     * of this call.
     */
    private void recheckAll() {
        thread.execute(() -> admitted.forEach((channel, facts) ->
                queue.executorFor(channel, true).execute(() -> recheck(channel, facts))));
    }

    /**
     * Closes a connection whose rights have changed. The node sends no refusal, because the other
     * side may have a new certificate and should reconnect.
     *
     * <p>A certificate's validity period is compared with the time of the handshake, not with the
     * current time. A node that reloads its own certificate therefore stays connected to peers
     * whose certificates have expired since the handshake.
     */
    private void recheck(Channel channel, Admitted facts) {
        boolean unchanged = false;
        try {
            unchanged = verify(facts.chain, facts.side, facts.at) == facts.role;
        } catch (TlsException e) {
            log.info("closing the connection with {}: {}", Caller.hostOf(channel), e.getMessage());
        } finally {
            if (!unchanged) {
                channel.close();
            }
        }
    }
}
