package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.PeerHealth;
import io.raftd.node.port.Transport;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Hello.Purpose;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.Welcome;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.LinkProblem;
import io.raftd.text.Step;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Transport} with one outgoing {@link PeerLink} per cluster member. There are
 * also two kinds of temporary link: links for the bootstrap messages that form a cluster, and links
 * for replies to non-members. This class does no I/O. Use it only on the event loop.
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

    private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

    /** The maximum number of temporary links of each kind. Links to members do not count. */
    private static final int MAX_TEMPORARY = 32;

    /** Two for each member of the largest joint configuration. */
    private static final int MAX_CONNECTIONS = 256;

    final Dialer dialer;
    final HandshakeInfo local;
    final long electionTimeoutMs;
    final LinkEvents events;

    private BooleanSupplier claimed = () -> false;
    private final Map<ReplicaId, PeerLink> peers = new HashMap<>();
    private final Map<String, TemporaryLink> bootstrapLinks = new HashMap<>();

    /**
     * The links used to reply to replicas that this node's configuration lacks, or lists elsewhere.
     */
    private final Map<ReplicaId, TemporaryLink> callBacks = new HashMap<>();

    /**
     * The overrides set by {@link #moved}. This node connects to the address in the override
     * instead of the peer's configured address.
     */
    private final Map<ReplicaId, Move> moves = new HashMap<>();

    /** The address that each connected replica has announced in its handshake. */
    private final Map<ReplicaId, InboundLink> announced = new TreeMap<>();

    /** The links over which a node without a cluster shows that it waits to be added. */
    private final List<PeerLink> joinLinks = new ArrayList<>();

    /** The connected nodes that have no cluster, in the order in which they came. */
    private final Map<InboundLink, Joiner> joining = new LinkedHashMap<>();

    private AcknowledgementTimer timer = AcknowledgementTimer.NONE;
    private List<String> joinAddresses = List.of();
    private boolean open;
    private boolean closed;
    private @Nullable Advice refusal;

    /** Overrides the configured address {@code from} with the address {@code to}. */
    private record Move(String from, String to) {}

    /** Starts the keepalive timer. Call this on the event loop. */
    public PeerLinks(
            Dialer dialer, HandshakeInfo local, long electionTimeoutMs, LinkEvents events) {
        this.dialer = dialer;
        this.local = local;
        this.electionTimeoutMs = electionTimeoutMs;
        this.events = events;
        dialer.schedule(this::keepTicking, tickMs());
    }

    /** Returns the time between two keepalives. */
    long tickMs() {
        return Math.max(250, Math.min(1000, electionTimeoutMs / 2));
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
     * those {@link #waitingToJoin}. A node that denies it access is not asked again, to spare its
     * audit trail.
     */
    public void askToJoin(List<Endpoint> addresses) {
        joinAddresses = addresses.stream().map(Endpoint::toString).toList();
        NodeStatus self = local.status().get();
        for (Endpoint address : addresses) {
            if (self.cluster() == null && !address.toString().equals(self.address())) {
                joinLinks.add(dialled(new PeerLink(this, Purpose.BIRTH, address.toString(), null)));
            }
        }
    }

    /**
     * Returns whether the search for a cluster has led to an empty node, by an address that is not
     * that node's own. Behind a shared name or a load balancer, the next attempt may find a member.
     */
    boolean isDeadEnd(String address, Welcome answer) {
        return joinAddresses.contains(address)
                && answer.getCluster().isEmpty()
                && !answer.getAddress().equals(address)
                && local.status().get().leader() == null;
    }

    @Override
    public List<Joiner> waitingToJoin() {
        return joining.values().stream().distinct().toList();
    }

    @Override
    public List<String> silentSeeds() {
        return joinLinks.stream().allMatch(PeerLink::hasFailed)
                ? joinLinks.stream().map(PeerLink::address).toList()
                : List.of();
    }

    @Override
    public List<UUID> seedDisks() {
        return Stream.concat(
                        joinLinks.stream(),
                        bootstrapLinks.values().stream().map(TemporaryLink::link))
                .flatMap(link -> Stream.ofNullable(link.disk()))
                .distinct()
                .toList();
    }

    @Override
    public List<String> joinAddresses() {
        return joinAddresses;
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
            String address = address(m);

            if (link == null || !link.address().equals(address)) {
                if (link != null) {
                    link.close();
                }
                PeerLink made = memberLink(m.replica(), address);
                peers.put(m.replica(), open ? dialled(made) : made);
            }
            TemporaryLink callBack = callBacks.remove(m.replica());
            if (callBack != null) {
                callBack.close();
            }
            kept.add(m.replica());
        }

        peers.entrySet().removeIf(e -> {
            boolean gone = !kept.contains(e.getKey());
            if (gone) {
                keep(e.getKey(), e.getValue());
            }
            return gone;
        });
        if (open) {
            // The leader must hear of a missing link before it gives a new member a vote.
            reportHealth();
        }
    }

    /**
     * Returns the address at which to connect to the member. Discards the override from
     * {@link #moved} if the member's configured address has since changed.
     */
    String address(Member m) {
        Move move = moves.get(m.replica());
        if (move != null && move.from.equals(m.address())) {
            return move.to;
        }
        moves.remove(m.replica());
        return m.address();
    }

    @Override
    public @Nullable String moved(ReplicaId replica, String address) {
        PeerLink link = peers.get(replica);
        if (link == null) {
            return replica + " is not a peer of this node";
        }
        if (link.address().equals(address)) {
            return null;
        }
        if (link.isReady()) {
            return replica.node() + " answers at " + link.address();
        }
        Move last = moves.get(replica);
        moves.put(replica, new Move(last == null ? link.address() : last.from, address));
        link.close();
        peers.put(replica, dialled(memberLink(replica, address)));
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
        announced.forEach((peer, own) -> all.add(new Member(peer, own.address)));
        return all.stream().distinct().limit(MAX_CONNECTIONS).toList();
    }

    /**
     * Returns the connected peers that announce an address other than their configured address.
     * Each result carries the announced address.
     */
    @Override
    public List<Member> elsewhere() {
        return announced.keySet().stream()
                .flatMap(replica -> Stream.ofNullable(elsewhere(replica)))
                .toList();
    }

    private @Nullable Member elsewhere(ReplicaId replica) {
        InboundLink own = announced.get(replica);
        return own != null
                        && peers.containsKey(replica)
                        && Endpoint.areApart(own.address, configuredAddress(replica))
                ? new Member(replica, own.address)
                : null;
    }

    private String configuredAddress(ReplicaId peer) {
        Move move = moves.get(peer);
        return move == null ? requireNonNull(peers.get(peer)).address() : move.from;
    }

    private void announce(ReplicaId replica, InboundLink next) {
        Member before = elsewhere(replica);
        announced.put(replica, next);
        Member after = elsewhere(replica);
        if (after != null && !after.equals(before)) {
            log.warn(
                    "{}",
                    Advice.of(
                            replica.node() + " advertises " + next.address
                                    + ", but the cluster has it at " + configuredAddress(replica),
                            Step.note("if it has moved:")
                                    .command("member", "update", replica.node(), next.address)));
        }
    }

    /** Opens a link over which this node sends requests to a member. The caller must close it. */
    public ForwardingLink forwardTo(Member member, ForwardingLink.Receiver receiver) {
        return dialled(new PeerLink(this, Purpose.CLIENT, address(member), member.replica())
                .answeringTo(receiver));
    }

    private PeerLink memberLink(ReplicaId member, String address) {
        return new PeerLink(this, Purpose.PEER, address, member).whenReady(this::reportHealth);
    }

    private void reportHealth() {
        Frame health = HealthCodec.encode(PeerHealth.of(
                local.status().get().alarms().diskStalledMs() > 0,
                problems().keySet(),
                connections()));
        peers.forEach((peer, link) -> {
            // A leader that has moved hears this node only over the link for its answers.
            TemporaryLink callBack = callBacks.get(peer);
            (link.isReady() || callBack == null ? link : callBack.link()).report(health);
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
            events.met(
                    caller.from,
                    new PeerCapabilities(hello.getFeatureLevel(), hello.getMaxStateBytes()));
            connectBack(caller.from, caller);
        } else if (hello.getJoining() && joining.size() < MAX_TEMPORARY) {
            joining.put(
                    caller,
                    Joiner.newBuilder()
                            .setNode(hello.getNode())
                            .setDisk(hello.getDisk())
                            .setAddress(hello.getAddress())
                            .setFeatureLevel(hello.getFeatureLevel())
                            .setMaxStateBytes(hello.getMaxStateBytes())
                            .build());
        }
        return caller;
    }

    void ended(InboundLink caller) {
        announced.remove(caller.from, caller);
        joining.remove(caller);
    }

    /**
     * Even an unknown replica gets a link, because it may be a member in a configuration that this
     * node has not received yet.
     */
    private void connectBack(ReplicaId replica, InboundLink caller) {
        announce(replica, caller);
        PeerLink peer = peers.get(replica);
        TemporaryLink callBack = callBacks.get(replica);
        if (peer != null) {
            peer.peerConnected();
        } else if (callBack != null) {
            callBack.link().peerConnected();
        } else {
            callBack(replica, caller.address);
        }
    }

    /**
     * Returns where a caller may be, if this node has no link to it as a member. One that names two
     * addresses may have moved, or may advertise a wrong one.
     */
    private List<String> otherAddresses(ReplicaId replica) {
        InboundLink own = announced.get(replica);
        PeerLink member = peers.get(replica);
        return own == null || member != null && member.isReady()
                ? List.of()
                : Stream.of(own.address, own.stored)
                        .filter(address -> member == null
                                || Endpoint.areApart(address, configuredAddress(replica)))
                        .toList();
    }

    private void callBack(ReplicaId replica, String address) {
        if (callBacks.size() < MAX_TEMPORARY) {
            keep(replica, dialled(memberLink(replica, address)));
        }
    }

    private void keep(ReplicaId replica, PeerLink link) {
        TemporaryLink replaced = callBacks.put(replica, new TemporaryLink(link));
        if (replaced != null) {
            replaced.close();
        }
    }

    /**
     * Returns whether the message may go to a member's announced address. A node whose log is
     * behind may list its leader at an old one, and could otherwise never catch up. Votes and
     * entries must not, or two copies of one data directory could both count.
     */
    private static boolean followsTheSender(Message message) {
        return message instanceof Message.AppendReply
                || message instanceof Message.AppendRejected
                || message instanceof Message.InstallReply
                || message instanceof Message.LogLost
                || message instanceof Message.ReadIndexRequest;
    }

    @Override
    public void send(Message message) {
        PeerLink link = peers.get(message.to());
        boolean follows = link == null || !link.isReady() && followsTheSender(message);
        List<String> others = follows ? otherAddresses(message.to()) : List.of();
        if (!others.isEmpty() && !callBacks.containsKey(message.to())) {
            callBack(message.to(), others.get(0));
        }
        TemporaryLink callBack =
                link == null || !others.isEmpty() ? callBacks.get(message.to()) : null;
        if (callBack != null) {
            link = callBack.use();
            // By the candidate's next round, the link may have closed again.
            if (!link.isReady()
                    && (message instanceof Message.PreVoteReply
                            || message instanceof Message.VoteReply)) {
                callBack.hold(message);
            }
        }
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
        TemporaryLink bootstrap = bootstrapLinks.get(address);
        if (bootstrap == null) {
            if (bootstrapLinks.size() >= MAX_TEMPORARY) {
                return;
            }
            bootstrap =
                    new TemporaryLink(dialled(new PeerLink(this, Purpose.BIRTH, address, null)));
            bootstrapLinks.put(address, bootstrap);
        }
        PeerLink link = bootstrap.use();
        if (!(message instanceof BootstrapMessage.OfAutopilot)
                || link.supports(Configuration.AUTOPILOT_LEVEL)) {
            link.send(BootstrapCodec.encode(message));
        }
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
        bootstrapLinks.values().forEach(TemporaryLink::flush);
        callBacks.values().forEach(TemporaryLink::flush);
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
        callBacks.forEach((caller, callBack) -> {
            if (callBack.link().hasFailed()
                    && announced.containsKey(caller)
                    && local.status().get().leader() == null) {
                needed.putIfAbsent(caller, callBack.link());
            }
        });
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
        peers.values().forEach(PeerLink::tick);
        reportHealth();
        bootstrapLinks.values().removeIf(bootstrap -> !bootstrap.tick());
        callBacks.values().removeIf(callBack -> !callBack.tick());
        callBacks.forEach((caller, callBack) -> callBack.fallBackTo(
                otherAddresses(caller), address -> dialled(memberLink(caller, address))));
        for (PeerLink link : List.copyOf(joinLinks)) {
            if (link.wasDenied() || local.cluster() != null) {
                link.close();
                joinLinks.remove(link);
            } else {
                link.tick();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        joinLinks.forEach(PeerLink::close);
        peers.values().forEach(PeerLink::close);
        bootstrapLinks.values().forEach(TemporaryLink::close);
        callBacks.values().forEach(TemporaryLink::close);
    }
}
