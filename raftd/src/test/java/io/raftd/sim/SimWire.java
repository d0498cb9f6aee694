package io.raftd.sim;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.Input;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Joiner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one simulated process. It encodes messages to known peers, and passes the
 * messages to the simulated network after each turn of the event loop.
 *
 * <p>A receiver's committed configuration may list the sender as removed from the cluster. The
 * receiver then notifies the sender of the removal, as the real handshake does.
 */
final class SimWire implements PeerNetwork {
    private final Simulator world;
    private final SimNode from;
    private final List<String> seeds;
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

    /** Null in runs without an operator, in which nodes find each other by their ids. */
    private final @Nullable SimLinks links;

    SimWire(Simulator world, SimNode from, @Nullable SimLinks links) {
        this.links = links;
        this.world = world;
        this.from = from;
        seeds = from.commandLine().seeds();
    }

    SimLinks links() {
        return Objects.requireNonNull(links);
    }

    void met(ReplicaId replica) {
        met.add(replica);
    }

    /**
     * Returns whether the peer is connected, and starts a handshake if not. Handshakes are
     * simulated only if feature levels matter in the run. A connection closes when either process
     * exits. Without a connection, messages are lost.
     */
    private boolean isConnected(SimNode to) {
        int process = to.starts();
        if (!world.plan().hasHandshakes() || Objects.equals(connected.get(to), process)) {
            return true;
        }
        world.network().send(from.endpoint(), to.endpoint(), () -> {
            if (to.isUp() && to.starts() == process) {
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
        return links == null && !world.plan().hasHandshakes() || to.starts() == process;
    }

    @Override
    public void connect(List<Member> members) {
        if (links != null) {
            links.connect(members);
        }
        Set<ReplicaId> before = peers;
        peers = new HashSet<>();
        for (Member m : members) {
            peers.add(m.replica());
            if (!before.contains(m.replica())) {
                // Force a new handshake, in which the new member announces the features that it
                // supports.
                connected.remove(world.node(m.replica().node()));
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
        if (links == null ? !isConnected(to) : !links.carries(message)) {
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
        trace(to, received, packet.checksum());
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
            trace(to, received, packet.checksum());
            to.offer(new Input.ReceivedBootstrap(received));
        };
        if (world.nodes().contains(to)) {
            unflushed.add(() -> world.network().send(from.endpoint(), to.endpoint(), arrive));
        } else {
            unflushed.add(() -> world.events().after(Neighbourhood.DELAY, arrive));
        }
    }

    @Override
    public List<Member> connections() {
        return links().connections();
    }

    @Override
    public @Nullable String moved(ReplicaId replica, String address) {
        return links().moved(replica, address);
    }

    @Override
    public Map<Member, String> problems() {
        return links == null ? Map.of() : links.problems();
    }

    @Override
    public List<Member> elsewhere() {
        return links == null ? List.of() : links.elsewhere();
    }

    @Override
    public List<UUID> seedDisks() {
        return seeds.stream()
                .filter(address -> !address.equals(from.address()))
                .flatMap(address -> Stream.ofNullable(world.nodeAt(address)))
                .filter(seed -> !world.nodes().contains(seed)
                        || !world.network().isCut(from.endpoint(), seed.endpoint()))
                .flatMap(seed -> Stream.ofNullable(seed.status()))
                .map(status -> status.self().disk())
                .distinct()
                .toList();
    }

    @Override
    public List<String> joinAddresses() {
        return seeds;
    }

    /** The simulator does not time its links. */
    @Override
    public Map<ReplicaId, Long> roundTripsUs() {
        return Map.of();
    }

    /** An empty node was started with all other nodes in {@code --join}. */
    @Override
    public List<Joiner> waitingToJoin() {
        return world.nodes().stream()
                .filter(node -> node != from
                        && node.status() != null
                        && node.status().cluster() == null
                        && !node.damage().isDamaged()
                        && !node.isPaused()
                        && !world.network().isCut(node.endpoint(), from.endpoint()))
                .map(node -> Joiner.newBuilder()
                        .setNode(node.id())
                        .setDisk(Uuids.bytes(node.status().self().disk()))
                        .setAddress(node.address())
                        .setFeatureLevel(node.release())
                        .setMaxStateBytes(node.budget().maxBytes())
                        .build())
                .toList();
    }

    @Override
    public void flush() {
        unflushed.forEach(Runnable::run);
        unflushed.clear();
    }

    /** In a run with an operator, the messages would drown the commands. */
    private void trace(SimNode to, Object message, long checksum) {
        if (links == null) {
            world.timeline().add(to.id(), message, checksum);
        }
    }
}
