package io.raftd.transport;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.EventExchange;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.PeerHealth;
import io.raftd.node.port.Transport;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Hello.Purpose;
import io.raftd.protocol.wire.Joiner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.LinkProblem;
import io.raftd.trace.AcknowledgementTimer;
import io.raftd.trace.FollowerTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Transport} with one outgoing {@link PeerLink} per cluster member. This class
 * does no I/O. Use it only on the event loop. It leaves the other cases to four parts:
 *
 * <ul>
 *   <li>{@link PeerAddresses} knows which replicas are not at their configured addresses.
 *   <li>{@link CallBacks} answers the replicas that this node cannot reach as members.
 *   <li>{@link BootstrapLinks} carries the messages that form a cluster or admit a node.
 *   <li>{@link JoinLinks} shows a cluster which nodes wait to be added.
 * </ul>
 *
 * <p>If {@link CopyCheck} finds that this node is a copy of another, all links end for good.
 */
public final class PeerLinks implements PeerNetwork, AutoCloseable {
    /** Receives events from the links, on the event loop. */
    public interface LinkEvents {
        /** Reports that, according to a member, the cluster has removed this replica. */
        void removed(String byWhom);

        /**
         * Reports that the peer's process seems to have exited: a working connection was closed,
         * and the attempt to reconnect was refused.
         */
        void gone(ReplicaId peer);

        /** Reports the capabilities that a replica of this cluster announced in a handshake. */
        void met(ReplicaId peer, PeerCapabilities capabilities);
    }

    /** Two for each member of the largest joint configuration. */
    private static final int MAX_CONNECTIONS = 256;

    final Dialer dialer;
    final HandshakeInfo local;
    final long electionTimeoutMs;
    final LinkEvents events;
    final PeerAddresses addresses;
    final JoinLinks joinLinks;

    private final Map<ReplicaId, PeerLink> peers = new HashMap<>();
    private final CallBacks callBacks;
    private final BootstrapLinks bootstrapLinks;

    private BooleanSupplier claimed = () -> false;
    private AcknowledgementTimer timer = AcknowledgementTimer.NONE;
    private EventExchange exchange = EventExchange.NONE;
    private boolean open;
    private boolean closed;
    private @Nullable Advice refusal;

    /** Starts the keepalive timer. Call this on the event loop. */
    public PeerLinks(
            Dialer dialer, HandshakeInfo local, long electionTimeoutMs, LinkEvents events) {
        this.dialer = dialer;
        this.local = local;
        this.electionTimeoutMs = electionTimeoutMs;
        this.events = events;
        addresses = new PeerAddresses(peers);
        callBacks = new CallBacks(addresses, this::dialReplica);
        bootstrapLinks = new BootstrapLinks(this::dialAnyNode);
        joinLinks = new JoinLinks(local, this::dialAnyNode);
        dialer.schedule(this::keepTicking, tickMs());
    }

    /** Returns the time between two keepalives. */
    long tickMs() {
        return Math.clamp(electionTimeoutMs / 2, 250, 1000);
    }

    /**
     * Starts connecting to the peers. They connect back immediately, so this node should already be
     * listening.
     */
    public void open() {
        open = true;
        peers.values().forEach(PeerLink::dial);
    }

    /**
     * Stays connected to these nodes until this node has a cluster, so that they list it among
     * those {@link #waitingToJoin}.
     */
    public void askToJoin(List<Endpoint> seeds) {
        joinLinks.ask(seeds);
    }

    @Override
    public List<Joiner> waitingToJoin() {
        return joinLinks.joiners();
    }

    @Override
    public List<String> silentSeeds() {
        return joinLinks.silentSeeds();
    }

    @Override
    public List<UUID> seedDisks() {
        return Stream.concat(joinLinks.links(), bootstrapLinks.links())
                .flatMap(link -> Stream.ofNullable(link.disk()))
                .distinct()
                .toList();
    }

    @Override
    public List<String> joinAddresses() {
        return joinLinks.seeds();
    }

    /**
     * Sets the timer for tracing writes. A follower's acknowledgement can include measurements of
     * how long the follower took to store the entries. The timer supplies these measurements on a
     * follower and receives them on the leader.
     */
    public void timeWith(AcknowledgementTimer next) {
        timer = next;
    }

    AcknowledgementTimer timer() {
        return timer;
    }

    @Override
    public void carry(EventExchange next) {
        exchange = next;
    }

    EventExchange exchange() {
        return exchange;
    }

    /**
     * Returns the interval, in ns, at which this node sends keepalives while it receives a large
     * frame.
     */
    long progressInterval() {
        return TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs) / 10;
    }

    @Override
    public void connect(List<Member> members) {
        Set<ReplicaId> kept = new HashSet<>();
        for (Member m : members) {
            PeerLink link = peers.get(m.replica());
            String address = addresses.of(m);

            if (link == null || !link.address().equals(address)) {
                if (link != null) {
                    link.close();
                }
                PeerLink made = memberLink(m.replica(), address);
                peers.put(m.replica(), open ? dialled(made) : made);
            }
            callBacks.drop(m.replica());
            kept.add(m.replica());
        }

        peers.entrySet().removeIf(e -> {
            boolean gone = !kept.contains(e.getKey());
            if (gone) {
                callBacks.keep(e.getKey(), e.getValue());
            }
            return gone;
        });
        if (open) {
            // The leader must hear of a missing link before it gives a new member a vote.
            reportHealth();
        }
    }

    @Override
    public @Nullable String moved(ReplicaId replica, String address) {
        PeerLink link = peers.get(replica);
        if (link == null) {
            return replica + " is not a peer of this node";
        }
        if (HostPort.same(link.address(), address)) {
            return null;
        }
        if (link.isReady()) {
            return replica.node() + " answers at " + link.address();
        }
        addresses.moved(replica, address);
        link.close();
        peers.put(replica, dialReplica(replica, address));
        return null;
    }

    @Override
    public List<Member> connections() {
        List<Member> all = new ArrayList<>();
        new TreeMap<>(peers).forEach((peer, link) -> {
            if (link.isReady()) {
                all.add(new Member(peer, link.address()));
            }
        });
        all.addAll(addresses.announced());
        return all.stream().distinct().limit(MAX_CONNECTIONS).toList();
    }

    @Override
    public List<Member> elsewhere() {
        return addresses.elsewhere();
    }

    /** Opens a link over which this node sends requests to a member. The caller must close it. */
    public ForwardingLink forwardTo(Member member, ForwardingLink.Receiver receiver) {
        return dialled(new PeerLink(this, Purpose.CLIENT, addresses.of(member), member.replica())
                .answeringTo(receiver));
    }

    private PeerLink memberLink(ReplicaId member, String address) {
        return new PeerLink(this, Purpose.PEER, address, member).whenReady(this::reportHealth);
    }

    private PeerLink dialReplica(ReplicaId replica, String address) {
        return dialled(memberLink(replica, address));
    }

    private PeerLink dialAnyNode(String address) {
        return dialled(new PeerLink(this, Purpose.BOOTSTRAP, address, null));
    }

    private void reportHealth() {
        writeHealth();
        flush();
    }

    private void writeHealth() {
        NodeStatus.Alarms alarms = local.status().get().alarms();
        PeerHealth health = PeerHealth.of(
                alarms.diskStalledMs() > 0,
                alarms.fsyncTime(),
                alarms.capacity(),
                problems().keySet(),
                connections());
        peers.forEach((peer, link) -> {
            // A leader that has moved hears this node only over the link for its answers.
            PeerLink callBack = callBacks.link(peer);
            PeerLink route = link.isReady() || callBack == null ? link : callBack;
            if (route.isReady()) {
                route.send(HealthCodec.encode(health, exchange.offerTo(peer)));
            }
        });
    }

    private static PeerLink dialled(PeerLink link) {
        link.dial();
        return link;
    }

    /** Admits another node's connection, or throws the refusal. Call {@link #ended} at its end. */
    InboundLink accept(Hello hello) throws IOException {
        InboundLink caller = new InboundLink(hello, this);
        if (hello.getPurpose() == Purpose.PEER) {
            PeerLink member = peers.get(caller.from);
            int level = hello.getFeatureLevel();
            // The caller may run a newer release on a copy of the member's directory. Entries go
            // to the process at the end of this node's own link, so the caller cannot speak for it.
            if (member == null || !member.isReady() || member.supports(level)) {
                events.met(caller.from, new PeerCapabilities(level, hello.getMaxStateBytes()));
            }
            addresses.announce(caller);
            if (member == null) {
                callBacks.calledBy(caller);
            } else {
                member.peerConnected();
            }
        } else {
            joinLinks.calledBy(caller, hello);
        }
        return caller;
    }

    void ended(InboundLink caller) {
        addresses.ended(caller);
        joinLinks.ended(caller);
    }

    @Override
    public void send(Message message) {
        PeerLink link = callBacks.route(message, peers.get(message.to()));
        if (link != null) {
            link.send(message instanceof Message.AppendReply reply ? timed(reply) : message);
        }
    }

    private Object timed(Message.AppendReply reply) {
        FollowerTimes times = timer.sending(reply);
        return times == null ? reply : MessageCodec.encode(reply, times);
    }

    @Override
    public void send(String address, BootstrapMessage message) {
        bootstrapLinks.send(address, message);
    }

    /** Lets the listener, which hears the claims, answer {@link #isClaimed}. */
    void learnClaimsFrom(BooleanSupplier listener) {
        claimed = listener;
    }

    @Override
    public boolean isCopy() {
        return refusal != null;
    }

    @Override
    public boolean isClaimed() {
        return refusal != null || claimed.getAsBoolean();
    }

    /** Ends all contact with other nodes and with clients, until the process ends. */
    void withdraw(Advice why) {
        refusal = why;
        close();
    }

    /** Returns why this node refuses every caller, or null. */
    public @Nullable Advice refusal() {
        return refusal;
    }

    boolean isClosed() {
        return closed;
    }

    void checkNotWithdrawn() throws FrameException {
        if (refusal != null) {
            throw new FrameException(ErrorCode.MISMATCH, refusal);
        }
    }

    @Override
    public void flush() {
        peers.values().forEach(PeerLink::flush);
        bootstrapLinks.flush();
        callBacks.flush();
    }

    /**
     * Returns why each disconnected peer is so. Its address is the one that this node tries.
     * Without a leader, an unknown caller counts too, because it may be a new voter that needs an
     * answer.
     */
    @Override
    public Map<Member, LinkProblem> problems() {
        Map<Member, LinkProblem> problems = new LinkedHashMap<>();
        Map<ReplicaId, PeerLink> needed = new TreeMap<>(peers);
        Map<ReplicaId, PeerLink> unanswered = callBacks.failed();
        if (!unanswered.isEmpty() && local.status().get().leader() == null) {
            unanswered.forEach(needed::putIfAbsent);
        }
        needed.forEach((peer, link) -> {
            LinkProblem problem = link.problem();
            if (problem != null) {
                problems.put(new Member(peer, link.address()), problem);
            }
        });
        return problems;
    }

    @Override
    public long downMs(ReplicaId peer) {
        PeerLink link = peers.get(peer);
        return link == null ? 0 : link.downMs();
    }

    /** Returns the round-trip time to each connected peer, in microseconds. */
    @Override
    public Map<ReplicaId, Long> roundTripsUs() {
        Map<ReplicaId, Long> times = new TreeMap<>();
        peers.forEach((peer, link) -> {
            Long us = link.roundTripUs();
            if (us != null) {
                times.put(peer, us);
            }
        });
        return times;
    }

    private void keepTicking() {
        if (!closed) {
            tick();
            dialer.schedule(this::keepTicking, tickMs());
        }
    }

    void tick() {
        peers.values().forEach(PeerLink::closeIfSilent);
        writeHealth();
        peers.values().forEach(PeerLink::sendKeepalive);
        callBacks.flush();
        bootstrapLinks.tick();
        callBacks.tick();
        joinLinks.tick();
    }

    /** Sends the peers this node's last events, and closes the links. */
    public void leave() {
        reportHealth();
        close();
    }

    @Override
    public void close() {
        closed = true;
        joinLinks.close();
        peers.values().forEach(PeerLink::close);
        bootstrapLinks.close();
        callBacks.close();
    }
}
