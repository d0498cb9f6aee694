package io.raftd.sim;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.Input;
import io.raftd.protocol.wire.Joiner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.LinkProblem;
import io.raftd.transport.Packet;
import io.raftd.transport.PeerNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one process in runs without an operator, in which nodes find each other by their
 * ids, and messages may come twice or out of order. It encodes messages to known peers, and passes
 * the messages to the simulated network after each turn of the event loop.
 *
 * <p>A receiver's committed configuration may list the sender as removed from the cluster. The
 * receiver then notifies the sender of the removal, as the real handshake does.
 */
final class SimWire implements PeerNetwork {
    private final Simulator world;
    private final SimNode from;
    private final List<Runnable> unflushed = new ArrayList<>();
    /**
     * The replicas that have sent a message here. The real transport would know their addresses.
     */
    private final Set<ReplicaId> met = new HashSet<>();

    /**
     * Each peer's start count at the time of connecting. A different count means that the peer has
     * restarted.
     */
    private final Map<SimNode, Integer> connected = new HashMap<>();

    private Set<ReplicaId> peers = Set.of();

    SimWire(Simulator world, SimNode from) {
        this.world = world;
        this.from = from;
    }

    void met(ReplicaId replica) {
        met.add(replica);
    }

    /**
     * Returns whether the peer is connected, and starts a handshake if not. A connection closes
     * when either process exits. Without a connection, messages are lost.
     */
    private boolean isConnected(SimNode to) {
        int process = to.starts();
        if (Objects.equals(connected.get(to), process)) {
            return true;
        }
        world.network().send(from.endpoint(), to.endpoint(), () -> {
            if (to.isUp() && to.starts() == process) {
                from.greets(this, to);
                world.network().send(to.endpoint(), from.endpoint(), () -> {
                    if (to.starts() == process && !Objects.equals(connected.get(to), process)) {
                        connected.put(to, process);
                        from.connected(this, to);
                    }
                });
            }
        });
        return false;
    }

    /**
     * Returns whether a connection is still open. {@code process} is the peer's start count at the
     * time of connecting.
     */
    private boolean isOpen(SimNode to, int process) {
        return to.starts() == process;
    }

    @Override
    public void connect(List<Member> members) {
        Set<ReplicaId> before = peers;
        peers = new HashSet<>();
        for (Member m : members) {
            peers.add(m.replica());
            if (!before.contains(m.replica())) {
                // Force a new handshake, in which the new member announces the features that it
                // supports. Followers too connect to each other at once.
                SimNode to = world.node(m.replica().node());
                connected.remove(to);
                isConnected(to);
            }
        }
    }

    @Override
    public void send(Message message) {
        if (!peers.contains(message.to()) && !met.contains(message.to())) {
            return;
        }
        world.invariants().sent(message);
        SimNode to = world.node(message.to().node());
        if (!isConnected(to)) {
            return;
        }
        int process = to.starts();
        Packet<Message> packet = Packet.of(message);
        SimNetwork.Transmission transmission = new SimNetwork.Transmission(
                message,
                packet.bytes(),
                () -> {
                    if (isOpen(to, process)) {
                        to.offer(new Input.Receiving(message.from()));
                    }
                },
                () -> {
                    if (isOpen(to, process)) {
                        arrive(message, to, packet);
                    }
                });
        unflushed.add(() -> world.network().send(from.endpoint(), to.endpoint(), transmission));
    }

    private void arrive(Message sent, SimNode to, Packet<Message> packet) {
        if (to.hasRemoved(sent.from())) {
            world.network()
                    .send(
                            to.endpoint(),
                            from.endpoint(),
                            () -> from.notifyRemoved(sent.from(), to));
            return;
        }
        Message received = packet.open();
        world.timeline().add(to.id(), received, packet.checksum());
        to.receive(received);
    }

    @Override
    public void send(String address, BootstrapMessage message) {
        SimNode to = world.nodeAt(address);
        if (to == null) {
            return;
        }
        Packet<BootstrapMessage> packet = Packet.of(message);
        Runnable arrive = () -> {
            BootstrapMessage received = packet.open();
            world.timeline().add(to.id(), received, packet.checksum());
            to.offer(new Input.ReceivedBootstrap(received));
        };
        unflushed.add(() -> world.network().send(from.endpoint(), to.endpoint(), arrive));
    }

    @Override
    public List<Member> connections() {
        throw new UnsupportedOperationException("no node has the autopilot");
    }

    @Override
    public @Nullable String moved(ReplicaId replica, String address) {
        throw new UnsupportedOperationException("no node moves");
    }

    @Override
    public Map<Member, LinkProblem> problems() {
        return Map.of();
    }

    @Override
    public List<Member> elsewhere() {
        return List.of();
    }

    @Override
    public List<UUID> seedDisks() {
        return List.of();
    }

    @Override
    public List<String> joinAddresses() {
        return List.of();
    }

    @Override
    public long downMs(ReplicaId peer) {
        return 0;
    }

    /** The simulator does not time its links. */
    @Override
    public Map<ReplicaId, Long> roundTripsUs() {
        return Map.of();
    }

    @Override
    public List<Joiner> waitingToJoin() {
        return List.of();
    }

    @Override
    public void flush() {
        unflushed.forEach(Runnable::run);
        unflushed.clear();
    }
}
