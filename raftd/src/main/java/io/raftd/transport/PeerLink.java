package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.node.port.PeerCapabilities;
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
import io.raftd.text.LinkFailure;
import io.raftd.text.LinkProblem;
import io.raftd.transport.Dialer.Connection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The outgoing connection to one other node. The link keeps reconnecting, one attempt at a time,
 * until {@link #close} is called. Messages are dropped while the link is disconnected or its write
 * buffer is above the high water mark. This class does no I/O.
 */
public final class PeerLink implements ForwardingLink {
    private static final Logger log = LoggerFactory.getLogger(PeerLink.class);

    /**
     * The first delay of the retry backoff. After losing a stable connection, a link makes one
     * immediate attempt before it backs off.
     */
    static final long FIRST_DELAY_MS = 50;

    /** How much later than this node a peer may start without a warning. */
    private static final long START_NANOS = 60_000_000_000L;

    /** After this silence a link is reported as broken, however long the election timeout is. */
    private static final long REPORTED_SILENCE_MS = 4000;

    private static final String SILENT = "it stopped answering";

    private final PeerLinks links;
    private final Dialer dialer;
    private final String name;
    private final String address;
    private final Hello.Purpose purpose;
    private final @Nullable ReplicaId target;
    private final AddressRotation addresses = new AddressRotation();

    private @Nullable Connection ready;
    private @Nullable Connection connection;

    /** Whether the next connection attempt is scheduled. */
    private boolean waiting;

    private long attempts;

    /** The time of the last connection attempt, in nanoseconds. */
    private long dialledAt;

    private boolean closed;
    private boolean dirty;
    private boolean denied;
    private @Nullable Long lostAt;
    private Welcome answer = Welcome.getDefaultInstance();
    private final long createdAt;

    /** Whether the last logged problem may only have been a peer that starts later. */
    private boolean wasEarly;

    private int failures;
    private int unanswered;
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

    private LinkFailure failure = LinkFailure.OTHER;

    /**
     * Receives the responses to the client requests that this link forwards. It is null if the link
     * does not forward requests.
     */
    private @Nullable Receiver receiver;

    /** If {@code target} is null, the link accepts any node that answers at the address. */
    PeerLink(PeerLinks links, Hello.Purpose purpose, String address, @Nullable ReplicaId target) {
        this.links = links;
        dialer = links.dialer;
        createdAt = dialer.nanoTime();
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
        return answer.getFeatureLevel() >= level;
    }

    @Override
    public void request(Frame frame) {
        requireNonNull(ready).write(frame);
        dirty = true;
    }

    /** Returns the id of the node that must answer, or null for any. */
    @Nullable
    String node() {
        return target == null ? null : target.node();
    }

    String name() {
        return name;
    }

    /** See {@link CopyCheck}, for which a failure is normal. */
    private boolean callsItself() {
        return forwards() && links.local.self().equals(target);
    }

    boolean forwards() {
        return receiver != null;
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
        return answer.getDisk().size() == Uuids.BYTES ? Uuids.uuid(answer.getDisk()) : null;
    }

    /** Returns the process that has last answered, or 0 if none has. */
    long process() {
        return answer.getProcess();
    }

    /** Returns the time since a working connection was lost, or 0. */
    long downMs() {
        return ready != null || lostAt == null ? 0 : (dialer.nanoTime() - lostAt) / 1_000_000;
    }

    /** Returns whether the other node has ever refused this node's credentials. */
    boolean wasDenied() {
        return denied;
    }

    /** Returns why the link does not work, or null if it does. */
    @Nullable
    LinkProblem problem() {
        String peer = target == null ? address : target.node();
        if (ready == null) {
            return problem == null
                    ? new LinkProblem(peer, LinkFailure.OTHER, "no answer yet")
                    : new LinkProblem(peer, failure, problem);
        }
        LinkFaults faults = dialer.faults();
        if (faults != null && target != null && faults.drops(target.node())) {
            return new LinkProblem(peer, LinkFailure.INJECTED, "an injected fault drops messages");
        }
        return unanswered * links.tickMs() > REPORTED_SILENCE_MS
                ? new LinkProblem(peer, LinkFailure.OTHER, SILENT)
                : null;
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
        return Math.max(1, dialer.nanoTime() - dialledAt);
    }

    void dial() {
        waiting = false;
        attempts++;
        if (!closed && !links.isClosed()) {
            dialledAt = dialer.nanoTime();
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
        if (waiting) {
            dialAfter(Math.max(0, FIRST_DELAY_MS - ageNs() / 1_000_000));
        }
    }

    /** Retries with exponential backoff, up to the election timeout, less a random half at most. */
    private void dialLater() {
        long delay = Math.min(links.electionTimeoutMs, FIRST_DELAY_MS << Math.min(failures++, 16));
        dialAfter(delay / 2 + dialer.random(delay / 2 + 1));
    }

    private void dialAfter(long delayMs) {
        long before = attempts;
        waiting = !closed;
        if (waiting) {
            dialer.schedule(
                    () -> {
                        if (attempts == before) {
                            dial();
                        }
                    },
                    delayMs);
        }
    }

    private void connect(List<InetSocketAddress> found) {
        if (!closed) {
            connection = dialer.connection(this);
            connection.open(addresses.choose(found));
        }
    }

    /** Starts the timeout of the handshake, once the other side has accepted the connection. */
    void accepted() {
        long attempt = attempts;
        dialer.schedule(
                () -> {
                    if (attempts == attempt && connection != null && ready == null) {
                        failed("no answer to the handshake");
                    }
                },
                Handshake.TIMEOUT_MS);
    }

    /** Handles ECONNREFUSED. */
    void nobodyListens(String why) {
        failed(LinkFailure.OTHER, why, true);
        if (reset && !closed && target != null) {
            reset = false;
            links.events.gone(target);
        }
    }

    /** Records the failure and schedules a retry. */
    void failed(String why) {
        failed(LinkFailure.OTHER, why, false);
    }

    /** Works like {@link #failed(String)} if one of the two nodes does not accept the other. */
    void rejected(String why) {
        failed(LinkFailure.REJECTED, why, false);
    }

    private void failed(LinkFailure kind, String why, boolean mayStartLater) {
        disconnected(kind, why, mayStartLater);
        dialLater();
    }

    /**
     * Handles a connection that the peer closed. A connection counts as stable if it stayed open
     * for at least one call of {@link #tick}. After losing a stable connection, this link
     * reconnects at once to find out whether the peer is still running.
     */
    void ended(LinkFailure kind, String why) {
        boolean worked = ready != null;
        boolean held = worked && failures == 0;
        disconnected(kind, why, false);
        reset |= worked;
        if (held) {
            failures++;
            dial();
        } else {
            dialLater();
        }
    }

    /** Marks the link as down. Logs the reason unless it equals the previous reason. */
    private void disconnected(LinkFailure kind, String cause, boolean mayStartLater) {
        AddressRotation.Problem found = new AddressRotation.Problem(kind, cause);
        if (ready == null && connection != null) {
            found = addresses.failed(found);
        }
        failure = found.kind();
        String why = found.cause();
        roundTripUs = null;
        lostAt = ready == null ? lostAt : (Long) dialer.nanoTime();
        hangUp();
        boolean early =
                lostAt == null && mayStartLater && dialer.nanoTime() - createdAt < START_NANOS;
        if (!closed && !callsItself() && (!why.equals(problem) || wasEarly && !early)) {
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
        Connection c = ready;
        if (c != null && c.isWritable()) {
            c.write(message);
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

    /** Closes the connection if it is silent, and otherwise sends a keepalive. */
    void tick() {
        closeIfSilent();
        sendKeepalive();
    }

    /**
     * Closes the connection if too many keepalives are unanswered. TCP alone can take a long time
     * to detect a dead peer.
     */
    void closeIfSilent() {
        if (ready != null) {
            failures = 0;
            if (unanswered * links.tickMs() >= Math.max(1000, 2 * links.electionTimeoutMs)) {
                failed(SILENT);
            }
        }
    }

    /** Sends a keepalive, in one write with whatever else is waiting. */
    void sendKeepalive() {
        if (ready != null) {
            unanswered++;
            ready.write(FrameBuffers.keepalive(ageNs()));
            dirty = true;
            flush();
        }
    }

    @Override
    public void close() {
        closed = true;
        hangUp();
    }

    private void hangUp() {
        ready = null;
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    Hello hello() {
        Hello.Builder hello = links.local.hello().setPurpose(purpose);
        if (target != null) {
            hello.setTargetNode(target.node())
                    .setTargetDisk(Uuids.bytes(target.disk()))
                    .setLeadsTarget(links.local.leads(target));
        }
        if (purpose == Hello.Purpose.BOOTSTRAP) {
            hello.clearCluster();
        }
        return hello.build();
    }

    /** Handles a frame that has arrived after the HELLO was sent. */
    void received(Frame frame) throws InvalidProtocolBufferException {
        unanswered = 0;
        if (frame.kind() == FrameKind.REFUSED) {
            Refused refused = Refused.parseFrom(frame.header());
            ErrorCode code = ErrorCode.of(refused.getCode());
            denied |= code == ErrorCode.DENIED;
            if (code == ErrorCode.REMOVED) {
                links.events.removed(name);
            }
            failed(
                    LinkFailure.REJECTED,
                    "refused, " + (code == null ? refused.getCode() : code) + ": "
                            + refused.getMessage(),
                    code == ErrorCode.MISMATCH);
        } else if (frame.kind() == FrameKind.WELCOME && ready == null) {
            welcome(Welcome.parseFrom(frame.header()));
        } else if (receiver != null) {
            // The peer also sends a new WELCOME whenever the membership changes. This link
            // ignores such frames.
            if (frame.kind() == FrameKind.RESPONSE) {
                receiver.received(frame);
            }
        } else if (!FrameBuffers.isKeepalive(frame)) {
            failed("it answered with a " + frame.kind());
        } else if (frame.id() > 0) {
            roundTripUs = Math.max(0, ageNs() - frame.id()) / 1000;
        }
    }

    private void welcome(Welcome welcome) {
        if (target != null
                && !(welcome.getNode().equals(target.node())
                        && welcome.getDisk().equals(Uuids.bytes(target.disk())))) {
            failed("an unexpected node or disk answered at that address: " + welcome.getNode());
            return;
        }
        int level = welcome.getFeatureLevel();
        if (target != null && !callsItself()) {
            links.events.met(target, new PeerCapabilities(level, welcome.getMaxStateBytes()));
        }
        FrameException outdated =
                links.local.outdated(welcome.getNode(), welcome.getVersion(), level);
        if (outdated != null) {
            rejected(String.valueOf(outdated.getMessage()));
            return;
        }
        answer = welcome;
        if (target == null && links.joinLinks.isDeadEnd(address, welcome)) {
            failed(
                    LinkFailure.OTHER,
                    welcome.getNode() + " does not belong to a cluster yet",
                    true);
            return;
        }
        addresses.worked();
        ready = connection;
        reset = false;
        problem = null;
        whenReady.run();
        if (receiver == null) {
            log.info("connected to {}", name);
        } else {
            receiver.connected(FrameLimits.request(welcome.getMaxRequestBytes()));
        }
    }
}
