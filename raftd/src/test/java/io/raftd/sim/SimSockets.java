package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.Dialer;
import io.raftd.transport.HandshakeInfo;
import io.raftd.transport.LinkEnds;
import io.raftd.transport.LinkFaults;
import io.raftd.transport.Packet;
import io.raftd.transport.PeerLink;
import io.raftd.transport.PeerLinks;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sockets under the real {@link PeerLinks} of one process, in runs with an operator. A cut acts
 * like a firewall: it stops the connections that one machine opens to another, but not its answers.
 */
final class SimSockets implements Dialer, PeerLinks.LinkEvents {
    private static final long TIMEOUT = 5 * SimPlan.SECOND;
    private static final long RESEND_MS = 250;

    /** The time that an answer takes, and anything between two clusters. */
    private static final long DELAY = SimPlan.MILLISECOND / 5;

    private final Simulator world;
    private final SimNode machine;
    private final Incarnation process;
    private final SeededRandom random;
    private final PeerLinks links;

    /** The connections that this process has opened or accepted. */
    private final Set<Socket> sockets = new LinkedHashSet<>();

    SimSockets(
            Simulator world,
            SimNode machine,
            Incarnation process,
            HandshakeInfo local,
            SeededRandom random) {
        this.world = world;
        this.machine = machine;
        this.process = process;
        this.random = random;
        links = new PeerLinks(
                this, local, world.settings().electionTimeout() / SimPlan.MILLISECOND, this);
    }

    PeerLinks links() {
        return links;
    }

    /** Closes all connections, as the kernel does for a process that has ended. */
    void closeAll() {
        for (Socket socket : List.copyOf(sockets)) {
            if (socket.called == this) {
                socket.reset();
            } else {
                socket.close();
            }
        }
    }

    @Override
    public Dialer.Connection connection(PeerLink link) {
        return new Socket(new LinkEnds(link));
    }

    @Override
    public void resolve(
            String address, Consumer<List<InetSocketAddress>> found, Consumer<String> failed) {
        Endpoint endpoint = Endpoint.parse(address);
        found.accept(List.of(InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port())));
    }

    @Override
    public @Nullable LinkFaults faults() {
        return null;
    }

    @Override
    public long nanoTime() {
        return process.nanoTime();
    }

    @Override
    public long random(long bound) {
        return random.below(bound);
    }

    @Override
    public void schedule(Runnable action, long delayMs) {
        process.schedule(action, delayMs);
    }

    @Override
    public void removed(String byWhom) {
        process.offer(new Input.Removed(byWhom));
    }

    @Override
    public void gone(ReplicaId peer) {
        process.offer(new Input.Gone(peer));
    }

    @Override
    public void met(ReplicaId peer, PeerCapabilities capabilities) {
        process.met(peer, capabilities);
    }

    private boolean isCut(SimNode to) {
        return world.nodes().contains(to)
                && world.network().isCut(machine.endpoint(), to.endpoint());
    }

    private final class Socket implements Dialer.Connection {
        private final LinkEnds ends;
        private final List<Runnable> unflushed = new ArrayList<>();
        private @Nullable SimSockets called;
        private boolean closed;
        private boolean closedThere;
        private boolean heard;

        Socket(LinkEnds ends) {
            this.ends = ends;
        }

        @Override
        public void open(InetSocketAddress to) {
            sockets.add(this);
            long deadline = world.events().now() + TIMEOUT;
            toCaller(() -> connect(to.getHostString() + ":" + to.getPort(), deadline));
        }

        private void connect(String address, long deadline) {
            SimNode there = world.nodeAt(address);
            if (there == null || there.server() == null) {
                ends.refused();
            } else if (!isCut(there)) {
                called = requireNonNull(there.process()).sockets();
                called.sockets.add(this);
                Hello hello = ends.connected();
                carry(arrival(() -> {
                    answer(ends.greet(called().links, hello));
                    watchForSilence();
                }));
            } else if (world.events().now() < deadline) {
                schedule(() -> toCaller(() -> connect(address, deadline)), RESEND_MS);
            } else {
                ends.timedOut();
            }
        }

        private SimSockets called() {
            return requireNonNull(called);
        }

        private void watchForSilence() {
            if (!heard) {
                closeThere();
                reset();
            } else if (!closedThere) {
                heard = false;
                called().schedule(this::watchForSilence, TIMEOUT / 2 / SimPlan.MILLISECOND);
            }
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public void write(Object sent) {
            if (sent instanceof Message message) {
                Violation.unless(
                        called().world == world, "A copy takes part in the original: %s", message);
                if (!world.isCopy()) {
                    world.invariants().sent(message);
                }
                Packet<Message> packet = Packet.of(message);
                var transmission = new SimNetwork.Transmission(
                        message,
                        packet.bytes(),
                        arrival(() -> called().process.offer(new Input.Receiving(message.from()))),
                        delivery(packet.frame()));
                unflushed.add(() -> world.network()
                        .send(machine.endpoint(), called().machine.endpoint(), transmission));
            } else {
                unflushed.add(() -> carry(delivery((Frame) sent)));
            }
        }

        private Runnable delivery(Frame frame) {
            return arrival(() -> ends.deliver(frame, called().process::offer, this::answer));
        }

        private Runnable arrival(Runnable action) {
            return () -> {
                if (!called().process.isAlive()) {
                    reset();
                }
                called().process.whenAwake(() -> {
                    heard = true;
                    if (!closedThere) {
                        action.run();
                    }
                });
            };
        }

        private void carry(Runnable arrive) {
            if (called().world == world) {
                world.network().send(machine.endpoint(), called().machine.endpoint(), arrive);
            } else {
                world.events().after(DELAY, arrive);
            }
        }

        private void answer(Frame frame) {
            toCaller(() -> ends.answer(frame));
        }

        void reset() {
            if (!isCut(called().machine)) {
                toCaller(ends::reset);
            }
        }

        private void toCaller(Runnable action) {
            world.events()
                    .after(
                            DELAY,
                            () -> process.whenAwake(() -> {
                                if (!closed) {
                                    action.run();
                                }
                            }));
        }

        @Override
        public void flush() {
            unflushed.forEach(Runnable::run);
            unflushed.clear();
        }

        @Override
        public void close() {
            closed = true;
            sockets.remove(this);
            if (called != null) {
                carry(arrival(this::closeThere));
            }
        }

        private void closeThere() {
            closedThere = true;
            called().sockets.remove(this);
            ends.close(called().links);
        }
    }
}
