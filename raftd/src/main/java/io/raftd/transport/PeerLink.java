package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.PeerHealth;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Welcome;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Credentials;
import io.raftd.security.NodeTls;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The outgoing connection to one other node. The link keeps reconnecting, one attempt at a time,
 * until {@link #close} is called. Messages are dropped while the link is disconnected or its write
 * buffer is above the high water mark.
 */
final class PeerLink implements ForwardingLink {
    private static final Logger log = LoggerFactory.getLogger(PeerLink.class);

    /** How much later than this node a peer may start without a warning. */
    private static final long START_NANOS = 60_000_000_000L;

    /** After this silence a link is reported as broken, however long the election timeout is. */
    private static final long REPORTED_SILENCE_MS = 4000;

    private static final String SILENT = "it stopped answering";

    /**
     * The error texts for ECONNREFUSED. Netty's native transport reports the errno value. The JVM
     * reports only the operating system's message. The launcher script sets the locale so that this
     * message is in English.
     */
    private static final List<String> REFUSED = List.of("error(-111)", "Connection refused");

    private final Dialer dialer;
    private final String name;
    private final String address;
    private final Hello.Purpose purpose;
    private final @Nullable ReplicaId target;

    private @Nullable Channel ready;
    private @Nullable Channel connection;
    /** The next connection attempt, or null if none is scheduled. */
    private @Nullable Future<?> waiting;

    /** The time of the last connection attempt, in nanoseconds. */
    private long dialledAt;

    private boolean closed;
    private boolean dirty;
    private boolean refused;
    private @Nullable Long lostAt;
    private @Nullable UUID disk;
    private final long createdAt;

    /** Whether the last logged problem may only have been a peer that starts later. */
    private boolean wasEarly;

    /** Whether the last refusal was a mismatch, as from a founder that has no cluster yet. */
    private boolean mismatched;

    private int failures;
    private int unanswered;
    private int peerLevel;
    private Runnable whenReady = () -> {};
    private @Nullable Long roundTripUs;
    /**
     * True if the peer closed a working connection and no handshake has succeeded since. While this
     * flag is set, ECONNREFUSED means that the peer's process has exited. Other connection failures
     * do not clear the flag: while a process is exiting, its kernel may still accept a connection
     * and then close it.
     */
    private boolean reset;

    private @Nullable String problem;

    /** Whether the next attempt skips TLS, because the peer has just answered without TLS. */
    private boolean tryPlain;

    /**
     * Receives the responses to the client requests that this link forwards. It is null if the link
     * does not forward requests.
     */
    private @Nullable Receiver receiver;

    /** If {@code target} is null, the link accepts any node that answers at the address. */
    PeerLink(Dialer dialer, Hello.Purpose purpose, String address, @Nullable ReplicaId target) {
        this.dialer = dialer;
        createdAt = dialer.loop().ticker().nanoTime();
        this.purpose = purpose;
        this.address = address;
        this.target = target;
        this.name = target == null ? address : target.node() + " at " + address;
    }

    /**
     * Makes this a link for forwarding client requests. The link passes each response to
     * {@code responses}. Call this before {@link #dial}.
     */
    PeerLink answeringTo(Receiver responses) {
        receiver = responses;
        return this;
    }

    /** Sets what runs after each handshake. */
    PeerLink whenReady(Runnable action) {
        whenReady = action;
        return this;
    }

    /** Returns whether the node at the other end has reported at least this feature level. */
    boolean supports(int level) {
        return peerLevel >= level;
    }

    /** Sends this node's health, if the peer understands that. */
    void report(Frame health) {
        if (supports(PeerHealth.LEVEL)) {
            send(health);
            flush();
        }
    }

    @Override
    public void request(Frame frame) {
        Channel c = requireNonNull(ready);
        c.write(frame, c.voidPromise());
        dirty = true;
    }

    private FrameDecoder decoder() {
        return receiver == null
                ? new FrameDecoder(FrameLimits.PEER, dialer.budget())
                : new FrameDecoder(
                        FrameLimits.ANSWER, new ByteBudget(FrameLimits.ANSWER.maxHeader()));
    }

    String address() {
        return address;
    }

    /** Returns whether the link is connected and has completed its handshake. */
    boolean isReady() {
        return ready != null;
    }

    /** Returns the disk id that the other node last named in a handshake, or null. */
    @Nullable
    UUID disk() {
        return disk;
    }

    /** Returns the time since a working connection was lost, or 0. */
    long downMs() {
        return ready != null || lostAt == null
                ? 0
                : (dialer.loop().ticker().nanoTime() - lostAt) / 1_000_000;
    }

    /** Returns whether the other node has ever refused this link. */
    boolean wasRefused() {
        return refused;
    }

    /** Returns why the link does not work, or null if it does. */
    @Nullable
    String problem() {
        if (ready == null) {
            return Objects.requireNonNullElse(problem, "no answer yet");
        }
        LinkFaults faults = dialer.faults();
        if (faults != null && target != null && faults.drops(target.node())) {
            return "an injected fault drops messages";
        }
        return unanswered * dialer.tickMs() > REPORTED_SILENCE_MS ? SILENT : null;
    }

    /** Returns whether the link is down, and not only because its first attempt is in progress. */
    boolean hasFailed() {
        return ready == null && problem != null;
    }

    /** Returns the latest keepalive's round-trip time, or null if this connection has none. */
    @Nullable
    Long roundTripUs() {
        return roundTripUs;
    }

    /**
     * Returns the age of the connection, which serves as the id of a keepalive. It is never 0, the
     * id of a keepalive that the peer sends unasked.
     */
    private long ageNs() {
        return Math.max(1, dialer.loop().ticker().nanoTime() - dialledAt);
    }

    void dial() {
        waiting = null;
        if (!closed) {
            dialledAt = dialer.loop().ticker().nanoTime();
            dialer.resolve(address, this::connect, this::failed);
        }
    }

    /**
     * Called when the peer has connected to this node, which shows that the peer is running. If a
     * connection attempt is scheduled, its backoff is cut to the minimum delay. This method never
     * starts an extra attempt, and never skips the minimum delay. Otherwise two nodes whose
     * connections keep failing could trigger each other's attempts in a busy loop.
     */
    void peerConnected() {
        Future<?> next = waiting;
        if (next != null && next.cancel(false)) {
            waiting = dialer.soon(dialledAt, this::dial);
        }
    }

    private void dialLater() {
        if (!closed) {
            waiting = dialer.later(failures++, this::dial);
        }
    }

    private void connect(InetSocketAddress to) {
        if (closed) {
            return;
        }
        NodeTls tls = tryPlain ? null : dialer.local().tls();
        tryPlain = false;
        ChannelFuture connecting = dialer.bootstrap()
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(decoder()).addLast(new FrameEncoder());
                        LinkFaults faults = dialer.faults();
                        if (faults != null && target != null) {
                            channel.pipeline().addLast(faults.handlerFor(target.node()));
                        }
                        channel.pipeline().addLast(new Connection(tls));
                    }
                })
                .connect(to);
        connection = dialer.own(connecting.channel());
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                notConnected(done.cause());
            }
        });
    }

    /**
     * Returns the operating system's error text, without the name of the system call, which Netty
     * adds as a prefix.
     */
    static String reason(Throwable cause) {
        if (cause instanceof ConnectTimeoutException) {
            return "connection timed out";
        }
        String message = String.valueOf(cause.getMessage());
        int words = message.indexOf("): ") < 0 ? 0 : message.indexOf("): ") + 3;
        int address = message.indexOf(": ", words);
        return message.substring(words, address < 0 ? message.length() : address);
    }

    private void notConnected(Throwable cause) {
        failed(reason(cause));
        if (reset && isRefused(cause) && !closed && target != null) {
            reset = false;
            dialer.events().gone(target);
        }
    }

    static boolean isRefused(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return REFUSED.stream().anyMatch(message::contains);
    }

    /** Records the failure and schedules a retry. */
    private void failed(String why) {
        disconnected(why);
        dialLater();
    }

    /**
     * Handles a connection that the peer closed. A connection counts as stable if it stayed open
     * for at least one call of {@link #tick}. After losing a stable connection, this link
     * reconnects at once to find out whether the peer is still running.
     */
    private void ended(String why) {
        boolean worked = ready != null;
        boolean held = worked && failures == 0;
        disconnected(why);
        reset |= worked;
        if (held) {
            failures++;
            dial();
        } else {
            dialLater();
        }
    }

    /** Marks the link as down. Logs the reason unless it equals the previous reason. */
    private void disconnected(String why) {
        roundTripUs = null;
        lostAt = ready == null ? lostAt : (Long) dialer.loop().ticker().nanoTime();
        ready = null;
        connection = null;
        boolean early = lostAt == null
                && (mismatched || REFUSED.stream().anyMatch(why::contains))
                && dialer.loop().ticker().nanoTime() - createdAt < START_NANOS;
        if (!closed && (!why.equals(problem) || early != wasEarly)) {
            log.atLevel(early ? Level.INFO : Level.WARN).log("no connection to {}: {}", name, why);
            wasEarly = early;
            problem = why;
        }
        if (receiver != null) {
            receiver.disconnected();
        }
    }

    /** Queues a frame or a Raft message until the next flush. */
    void send(Object message) {
        Channel c = ready;
        if (c != null && c.isWritable()) {
            c.write(message, c.voidPromise());
            dirty = true;
        }
    }

    @Override
    public void flush() {
        if (dirty) {
            dirty = false;
            if (ready != null) {
                ready.flush();
            }
        }
    }

    /**
     * Sends a keepalive, or closes the connection if too many keepalives are unanswered. TCP alone
     * can take a long time to detect a dead peer.
     */
    void tick() {
        Channel c = ready;
        if (c == null) {
            return;
        }
        failures = 0;
        if (unanswered * dialer.tickMs() >= dialer.maxSilenceMs()) {
            lose(SILENT);
        } else {
            unanswered++;
            c.writeAndFlush(FrameBuffers.keepalive(ageNs()), c.voidPromise());
        }
    }

    private void lose(String why) {
        Channel c = connection;
        failed(why);
        if (c != null) {
            c.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        ready = null;
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private Hello hello() {
        Hello.Builder hello = dialer.local().hello().setPurpose(purpose);
        if (target != null) {
            hello.setTargetNode(target.node()).setTargetDisk(Uuids.bytes(target.disk()));
        }
        if (purpose == Hello.Purpose.BIRTH) {
            hello.clearCluster();
        }
        return hello.build();
    }

    /** Handles one connection, from sending the HELLO until the connection closes. */
    private final class Connection extends SimpleChannelInboundHandler<Frame> {
        private final @Nullable NodeTls tls;
        private boolean helloSent;

        Connection(@Nullable NodeTls tls) {
            this.tls = tls;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (tls == null) {
                sendHello(ctx);
            } else {
                var peer = tls.connect(ctx.channel(), Endpoint.parse(address).host());
                peer.addListener(done -> {
                    if (peer.isSuccess()) {
                        authenticated(ctx, peer.getNow());
                    } else {
                        handshakeFailed(ctx, peer.cause());
                    }
                });
            }
            ctx.channel()
                    .eventLoop()
                    .schedule(
                            () -> {
                                if (isMine(ctx) && ready == null) {
                                    lose("no answer to the handshake");
                                }
                            },
                            Handshake.TIMEOUT_MS,
                            TimeUnit.MILLISECONDS);
        }

        private void authenticated(ChannelHandlerContext ctx, Credentials peer) {
            try {
                Certificates.checkNode(
                        requireNonNull(peer.certificate()).x509(),
                        target == null ? null : target.node(),
                        Endpoint.parse(address).host());
                sendHello(ctx);
            } catch (TlsException e) {
                peer.record("answer as " + name, ErrorCode.DENIED, e.getMessage());
                handshakeFailed(ctx, e);
            }
        }

        private void handshakeFailed(ChannelHandlerContext ctx, Throwable cause) {
            if (!isMine(ctx)) {
                return;
            }
            if (cause instanceof TlsException) {
                lose(String.valueOf(cause.getMessage()));
            } else if (!(cause instanceof NotSslRecordException)) {
                lose("the TLS handshake was interrupted");
            } else if (requireNonNull(tls).acceptsPlain()) {
                connection = null;
                ctx.close();
                tryPlain = true;
                dial();
            } else {
                lose("it does not use TLS; start it with --tls, or this node with --accept-plain");
            }
        }

        private void sendHello(ChannelHandlerContext ctx) {
            helloSent = true;
            ctx.writeAndFlush(
                    Frame.of(FrameKind.HELLO, 0, hello().toByteArray(), Frame.EMPTY),
                    ctx.voidPromise());
        }

        private boolean isMine(ChannelHandlerContext ctx) {
            return ctx.channel() == connection;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, Frame frame)
                throws InvalidProtocolBufferException {
            // This node sends its HELLO only after it has authenticated the peer. Ignore any frame
            // that arrives earlier.
            if (!isMine(ctx) || !helloSent) {
                return;
            }
            unanswered = 0;
            if (frame.kind() == FrameKind.REFUSED) {
                PeerLink.this.refused = true;
                Refused refused = Refused.parseFrom(frame.header());
                ErrorCode code = ErrorCode.of(refused.getCode());
                mismatched = code == ErrorCode.MISMATCH;
                if (code == ErrorCode.REMOVED) {
                    dialer.events().removed(name);
                }
                lose("refused, " + (code == null ? refused.getCode() : code) + ": "
                        + refused.getMessage());
            } else if (frame.kind() == FrameKind.WELCOME && ready == null) {
                welcome(ctx.channel(), Welcome.parseFrom(frame.header()));
            } else if (receiver != null) {
                // The peer also sends a new WELCOME whenever the membership changes. This link
                // ignores such frames.
                if (frame.kind() == FrameKind.RESPONSE) {
                    receiver.received(frame);
                }
            } else if (!FrameBuffers.isKeepalive(frame)) {
                lose("it answered with a " + frame.kind());
            } else if (frame.id() > 0) {
                roundTripUs = Math.max(0, ageNs() - frame.id()) / 1000;
            }
        }

        private void welcome(Channel channel, Welcome welcome) {
            if (target != null
                    && !(welcome.getNode().equals(target.node())
                            && welcome.getDisk().equals(Uuids.bytes(target.disk())))) {
                lose("an unexpected node or disk answers there: " + welcome.getNode());
                return;
            }
            int level = welcome.getFeatureLevel();
            if (target != null) {
                dialer.events()
                        .met(target, new PeerCapabilities(level, welcome.getMaxStateBytes()));
            }
            FrameException outdated = dialer.local().outdated(welcome.getNode(), level);
            if (outdated != null) {
                lose(String.valueOf(outdated.getMessage()));
                return;
            }
            disk = welcome.getDisk().size() == Uuids.BYTES ? Uuids.uuid(welcome.getDisk()) : null;
            ready = channel;
            reset = false;
            problem = null;
            peerLevel = level;
            whenReady.run();
            if (receiver == null) {
                log.info("connected to {}", name);
            } else {
                receiver.connected(FrameLimits.request(welcome.getMaxRequestBytes()));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (isMine(ctx)) {
                ended("the connection was closed");
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (!isMine(ctx)) {
                ctx.close();
            } else if (cause instanceof IOException) {
                ended(reason(cause));
                ctx.close();
            } else {
                lose(reason(cause));
            }
        }
    }
}
