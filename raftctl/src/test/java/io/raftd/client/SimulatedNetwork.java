package io.raftd.client;

import static java.util.Objects.requireNonNull;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Welcome;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimServer;
import io.raftd.sim.Simulator;
import io.raftd.text.Advice;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Connects the real client to simulated nodes. While the client waits, the simulation runs. */
public final class SimulatedNetwork implements Network {
    private static final long DELAY = 300_000;

    /** How often a waiting client looks for closed connections and new configurations, in ns. */
    private static final long SWEEP = 50_000_000;

    /** Lets virtual time pass. */
    public interface Waiting {
        void until(long time, BooleanSupplier done);
    }

    private final Simulator world;
    private final Waiting waiting;
    private final List<Socket> sockets = new ArrayList<>();
    private boolean woken;

    private SimulatedNetwork(Simulator world, Waiting waiting) {
        this.world = world;
        this.waiting = waiting;
    }

    public static ClusterClient connect(
            Simulator world,
            Waiting waiting,
            ClientOptions options,
            @Nullable UUID only,
            ClusterMemory memory) {
        return new ClusterClient(options, only, memory, new SimulatedNetwork(world, waiting));
    }

    @Override
    public long nanoTime() {
        return world.events().now();
    }

    @Override
    public ByteStream stream(Endpoint endpoint, NodeConnection connection) {
        SimNode node = world.nodeAt(endpoint.toString());
        Socket socket = new Socket(node == null ? null : node.server(), connection);
        sockets.add(socket);
        return socket;
    }

    @Override
    public void await(long until) {
        if (until != Long.MIN_VALUE) {
            waiting.until(
                    Math.max(nanoTime() + 1000, Math.min(until, nanoTime() + SWEEP)), () -> woken);
        }
        woken = false;
        sockets.forEach(Socket::announceMembers);
    }

    @Override
    public List<NodeConnection> takeReadable() {
        return sockets.stream()
                .filter(Socket::isReadable)
                .map(socket -> socket.connection)
                .toList();
    }

    @Override
    public void wake() {
        woken = true;
    }

    @Override
    public void close() {
        sockets.clear();
    }

    private final class Socket implements ByteStream {
        private final @Nullable SimServer server;
        private final NodeConnection connection;
        private final Queue<ByteBuffer> received = new ArrayDeque<>();
        private @Nullable List<MemberInfo> announced;

        Socket(@Nullable SimServer server, NodeConnection connection) {
            this.server = server;
            this.connection = connection;
        }

        @Override
        public boolean connect() throws IOException {
            if (server == null) {
                throw new ConnectException("Connection refused");
            }
            return true;
        }

        private SimServer server() {
            return requireNonNull(server);
        }

        boolean isReadable() {
            return server != null && (server().isClosed() || !received.isEmpty());
        }

        @Override
        public int read(ByteBuffer to) {
            int start = to.position();
            while (!received.isEmpty() && to.hasRemaining()) {
                ByteBuffer next = received.element();
                int length = Math.min(next.remaining(), to.remaining());
                to.put(next.slice(next.position(), length));
                if (!next.position(next.position() + length).hasRemaining()) {
                    received.remove();
                }
            }
            return to.position() == start && server().isClosed() ? -1 : to.position() - start;
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            int length = from.remaining();
            while (from.hasRemaining()) {
                Frame frame = Objects.requireNonNull(Frame.decode(from, FrameLimits.ANSWER));
                Runnable work = frame.kind() == FrameKind.HELLO
                        ? greet(Hello.parseFrom(frame.header()))
                        : serve(frame, Request.parseFrom(frame.header()));
                world.events().after(DELAY, () -> server().whenAwake(work));
            }
            return length;
        }

        /**
         * The operator reaches every running node, so a relay is only ever asked for a dead one.
         */
        private Runnable greet(Hello hello) {
            Advice refusal = server().refusal();
            if (refusal != null) {
                return () -> refuse(ErrorCode.MISMATCH, refusal);
            }
            return hello.getPurpose() == Hello.Purpose.RELAY
                    ? () -> refuse(ErrorCode.UNREACHABLE, Advice.of("Connection refused"))
                    : this::welcome;
        }

        private void refuse(ErrorCode code, Advice why) {
            Refused refused = Refused.newBuilder()
                    .setCode(code.number())
                    .setMessage(why.toString())
                    .setAdvice(WireAdvice.encode(why))
                    .build();
            send(Frame.encode(FrameKind.REFUSED, 0, refused, Frame.EMPTY));
        }

        private Runnable serve(Frame frame, Request request) {
            return () -> server().execute(
                            frame.id(),
                            request,
                            frame.body(),
                            answer -> send(Frame.encode(
                                    FrameKind.RESPONSE,
                                    frame.id(),
                                    answer.response(),
                                    answer.body())));
        }

        void announceMembers() {
            if (announced != null && !server().isClosed()) {
                welcome();
            }
        }

        private void welcome() {
            Welcome welcome = server().welcome();
            if (!welcome.getMembersList().equals(announced)) {
                announced = welcome.getMembersList();
                send(Frame.encode(FrameKind.WELCOME, 0, welcome, Frame.EMPTY));
            }
        }

        private void send(byte[] frame) {
            world.events().after(DELAY, () -> {
                received.add(ByteBuffer.wrap(frame));
                wake();
            });
        }

        @Override
        public void close() {
            sockets.remove(this);
        }
    }
}
