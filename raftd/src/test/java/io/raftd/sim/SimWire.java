package io.raftd.sim;

import io.raftd.node.BootstrapMessage;
import io.raftd.node.Input;
import io.raftd.node.Transport;
import io.raftd.raft.Member;
import io.raftd.raft.Message;
import io.raftd.raft.ReplicaId;
import io.raftd.transport.Packet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What one incarnation of a node sends: as bytes, to the members that it knows, at the end of a
 * turn. As the handshake of the real links does, whoever knows by a committed configuration that
 * the sender was removed tells it so.
 */
final class SimWire implements Transport {
    private final Simulator world;
    private final SimNode from;
    private final List<Runnable> unflushed = new ArrayList<>();
    /** Those that a message has come from: a real link would know their addresses. */
    private final Set<ReplicaId> met = new HashSet<>();

    /** By node, which of its processes this one is connected to, counted by starts. */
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
     * Where releases are mixed, a connection is made before anything is sent by it, and ends with
     * either process. What is sent meanwhile is lost.
     */
    private boolean isConnected(SimNode to) {
        int process = to.starts();
        if (!world.releases().areMixed() || Objects.equals(connected.get(to), process)) {
            return true;
        }
        world.network().send(from.place(), to.place(), () -> {
            if (to.isUp() && to.starts() == process) {
                world.network().send(to.place(), from.place(), () -> {
                    if (to.starts() == process && !Objects.equals(connected.get(to), process)) {
                        connected.put(to, process);
                        from.connected(this, to);
                    }
                });
            }
        });
        return false;
    }

    /** Whether the connection to that process still stands. */
    private boolean holds(SimNode to, int process) {
        return !world.releases().areMixed() || to.starts() == process;
    }

    @Override
    public void connect(List<Member> members) {
        Set<ReplicaId> before = peers;
        peers = new HashSet<>();
        for (Member m : members) {
            peers.add(m.replica());
            if (!before.contains(m.replica())) {
                // A new member gets a new connection, so that it says again what it supports.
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
        if (!isConnected(to)) {
            return;
        }
        int process = to.starts();
        Packet<Message> packet = Packet.of(message);
        SimNetwork.Parcel parcel = new SimNetwork.Parcel(
                message,
                packet.bytes(),
                () -> {
                    if (holds(to, process)) {
                        to.offer(new Input.Receiving(message.from()));
                    }
                },
                () -> {
                    if (holds(to, process)) {
                        arrive(message, to, packet);
                    }
                });
        unflushed.add(() -> world.network().send(from.place(), to.place(), parcel));
    }

    private void arrive(Message sent, SimNode to, Packet<Message> packet) {
        if (to.hasRemoved(sent.from())) {
            world.network().send(to.place(), from.place(), () -> from.isRemoved(sent.from(), to));
            return;
        }
        Message received = packet.open();
        world.timeline().add(to.id(), received, packet.checksum());
        to.receive(received);
    }

    @Override
    public void send(String address, BootstrapMessage message) {
        SimNode to = world.nodeAt(address);
        Packet<BootstrapMessage> packet = Packet.of(message);
        unflushed.add(() -> world.network().send(from.place(), to.place(), () -> {
            BootstrapMessage received = packet.open();
            world.timeline().add(to.id(), received, packet.checksum());
            to.offer(new Input.ReceivedBootstrap(received));
        }));
    }

    @Override
    public void flush() {
        unflushed.forEach(Runnable::run);
        unflushed.clear();
    }
}
