package io.raftd.transport;

import io.netty.util.concurrent.Future;
import io.raftd.node.BootstrapMessage;
import io.raftd.node.PeerCapabilities;
import io.raftd.node.Transport;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Hello.Purpose;
import io.raftd.raft.Member;
import io.raftd.raft.Message;
import io.raftd.raft.ReplicaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links to the other nodes; used on the loop only. */
public final class PeerLinks implements Transport, AutoCloseable {
    /** What links to other nodes find out; told on the loop. */
    public interface News {
        /** A member says that the cluster has removed this replica. */
        void removed(String byWhom);

        /** A connection that had worked was ended by the other side, and the next one refused. */
        void gone(ReplicaId peer);

        /** A replica of this cluster has said this of itself in a handshake. */
        void met(ReplicaId peer, PeerCapabilities traits);
    }

    private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

    private static final long MIN_TICK_MS = 250;

    /** More addresses than that are not written to at the same time, beside those of members. */
    private static final int MAX_PASSING = 32;

    private static final int IDLE_TICKS = 40;

    private final Dialer dialer;
    private final Map<ReplicaId, PeerLink> peers = new HashMap<>();
    private final Map<String, PassingLink> births = new HashMap<>();

    /** To those who came without being members here, so that they are answered. */
    private final Map<ReplicaId, PassingLink> strangers = new HashMap<>();

    /** Peers that are called elsewhere than the configuration says. */
    private final Map<ReplicaId, Move> moves = new HashMap<>();

    /** From where peers call, if that is elsewhere than the configuration says. */
    private final Map<ReplicaId, Member> elsewhere = new TreeMap<>();

    private final long progressInterval;
    private final Future<?> ticking;
    private boolean open;

    /** From the address that the configuration has. */
    private record Move(String from, String to) {}

    /** A link that lasts while somebody writes to it. */
    private static final class PassingLink {
        private final PeerLink link;
        private int idle;

        PassingLink(PeerLink link) {
            this.link = link;
        }

        /** False when it was not used for a while. */
        boolean tick() {
            if (++idle > IDLE_TICKS) {
                link.close();
                return false;
            }
            link.tick();
            return true;
        }
    }

    /**
     * {@code background}: for blocking look-ups of names; {@code fatal} hears what ends the watch
     * over the links. Call on the loop.
     */
    public PeerLinks(
            Sockets sockets,
            Executor background,
            HandshakeInfo local,
            long electionTimeoutMs,
            News news,
            Consumer<Throwable> fatal) {
        dialer = new Dialer(sockets, background, local, electionTimeoutMs, news);
        progressInterval = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs) / 10;
        long tick = Math.max(MIN_TICK_MS, electionTimeoutMs / 2);
        ticking = sockets.loop()
                .scheduleWithFixedDelay(this::tick, tick, tick, TimeUnit.MILLISECONDS)
                .addListener(ended -> {
                    if (!ended.isCancelled()) {
                        fatal.accept(ended.cause());
                    }
                });
    }

    /**
     * Calls the peers from now on. Whoever is called calls back at once, so this node should be
     * listening by then.
     */
    public void open() {
        open = true;
        peers.values().forEach(PeerLink::dial);
    }

    /** Faults will be put between this node and others; before the first of them is met. */
    public void inject(LinkFaults faults) {
        dialer.inject(faults);
    }

    /** How often, in ns, the bytes of a large message that comes in slowly are acknowledged. */
    long progressInterval() {
        return progressInterval;
    }

    @Nullable
    LinkFaults faults() {
        return dialer.faults();
    }

    @Override
    public void connect(List<Member> members) {
        Set<ReplicaId> kept = new HashSet<>();
        for (Member m : members) {
            PeerLink link = peers.get(m.replica());
            String address = address(m);
            Member caller = elsewhere.get(m.replica());
            if (caller != null) {
                note(caller, m.address());
            }
            if (link == null || !link.address().equals(address)) {
                if (link != null) {
                    link.close();
                }
                PeerLink made = new PeerLink(dialer, Purpose.PEER, address, m.replica());
                peers.put(m.replica(), open ? dialled(made) : made);
            }
            PassingLink stranger = strangers.remove(m.replica());
            if (stranger != null) {
                stranger.link.close();
            }
            kept.add(m.replica());
        }
        elsewhere.keySet().retainAll(kept);
        peers.entrySet().removeIf(e -> {
            boolean gone = !kept.contains(e.getKey());
            if (gone) {
                strangers.put(e.getKey(), new PassingLink(e.getValue()));
            }
            return gone;
        });
    }

    /** A move holds until the configuration names another address than it did then. */
    private String address(Member m) {
        Move move = moves.get(m.replica());
        if (move != null && move.from.equals(m.address())) {
            return move.to;
        }
        moves.remove(m.replica());
        return m.address();
    }

    /**
     * Calls a peer at another address than the configuration has; see {@link #address}. It must be
     * silent at the old one, so that of two copies of a disk no more than one takes part.
     *
     * @return why not, or null when it is called there
     */
    public @Nullable String moved(ReplicaId replica, String address) {
        PeerLink link = peers.get(replica);
        if (link == null) {
            return replica + " is no other member";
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
        peers.put(replica, dialled(new PeerLink(dialer, Purpose.PEER, address, replica)));
        return null;
    }

    /** The peers that call from elsewhere than the configuration has them, and from where. */
    public List<Member> elsewhere() {
        return List.copyOf(elsewhere.values());
    }

    private void note(Member caller, String listed) {
        boolean apart = Endpoint.areApart(caller.address(), listed);
        Member before = apart
                ? elsewhere.put(caller.replica(), caller)
                : elsewhere.remove(caller.replica());
        if (apart && !caller.equals(before)) {
            String node = caller.replica().node();
            log.warn(
                    "{} is at {} now, and the cluster has it at {}: raftctl member update {} {}",
                    node,
                    caller.address(),
                    listed,
                    node,
                    caller.address());
        }
    }

    private static PeerLink dialled(PeerLink link) {
        link.dial();
        return link;
    }

    /**
     * A replica has come from {@code address} with messages of this cluster, and is called back. It
     * may be a member by a configuration that is not known here yet.
     */
    void met(ReplicaId replica, String address, PeerCapabilities traits) {
        dialer.news().met(replica, traits);
        PeerLink peer = peers.get(replica);
        PassingLink stranger = strangers.get(replica);
        if (peer != null) {
            Move move = moves.get(replica);
            note(new Member(replica, address), move == null ? peer.address() : move.from);
            peer.called();
        } else if (stranger != null) {
            stranger.link.called();
        } else if (strangers.size() < MAX_PASSING) {
            PeerLink link = new PeerLink(dialer, Purpose.PEER, address, replica);
            strangers.put(replica, new PassingLink(dialled(link)));
        }
    }

    @Override
    public void send(Message message) {
        PeerLink link = peers.get(message.to());
        PassingLink stranger = link == null ? strangers.get(message.to()) : null;
        if (stranger != null) {
            stranger.idle = 0;
            link = stranger.link;
        }
        if (link != null) {
            link.send(message);
        }
    }

    @Override
    public void send(String address, BootstrapMessage message) {
        PassingLink birth = births.get(address);
        if (birth == null) {
            if (births.size() >= MAX_PASSING) {
                return;
            }
            birth = new PassingLink(dialled(new PeerLink(dialer, Purpose.BIRTH, address, null)));
            births.put(address, birth);
        }
        birth.idle = 0;
        Frame frame = BootstrapCodec.encode(message);
        birth.link.send(frame);
    }

    @Override
    public void flush() {
        peers.values().forEach(PeerLink::flush);
        births.values().forEach(b -> b.link.flush());
        strangers.values().forEach(s -> s.link.flush());
    }

    /** Peers that are not connected, and why. */
    public Map<ReplicaId, String> problems() {
        Map<ReplicaId, String> problems = new TreeMap<>();
        peers.forEach((peer, link) -> {
            String problem = link.problem();
            if (problem != null) {
                problems.put(peer, problem);
            }
        });
        return problems;
    }

    private void tick() {
        peers.values().forEach(PeerLink::tick);
        births.values().removeIf(birth -> !birth.tick());
        strangers.values().removeIf(stranger -> !stranger.tick());
    }

    @Override
    public void close() {
        ticking.cancel(false);
        peers.values().forEach(PeerLink::close);
        births.values().forEach(b -> b.link.close());
        strangers.values().forEach(s -> s.link.close());
    }
}
