package io.raftd.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Hello;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of TCP relays that injects network faults into a test cluster. Each node has one relay,
 * through which peers and clients connect. The relay reads a connection's first frame to learn who
 * is connecting.
 *
 * <p>Faults apply between two parties. A party is one node, or all clients together. Traffic from
 * one party to another has a {@link Quality}. The quality applies to every connection between the
 * two, regardless of who opened it.
 */
public final class RelayNetwork implements AutoCloseable {
    /** The party that stands for all clients. */
    public static final String CLIENTS = "clients";

    /**
     * The number of bytes that one direction of a connection buffers before its sender must wait.
     */
    private static final int WINDOW = 1 << 20;

    private final MultiThreadIoEventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final Map<String, Endpoint> relays = new HashMap<>();
    private final Map<Direction, Quality> qualities = new HashMap<>();
    private final List<Connection> connections = new ArrayList<>();

    private record Direction(String from, String to) {}

    /**
     * The network conditions in one direction.
     *
     * @param open whether bytes are delivered. While this is false, the relay buffers all bytes. If
     *     the sender closes the connection, that event is held back too.
     */
    public record Quality(boolean open, long delayMs, long bytesPerSecond) {
        static final Quality GOOD = new Quality(true, 0, Long.MAX_VALUE);
        static final Quality STALLED = new Quality(false, 0, Long.MAX_VALUE);

        static Quality delayed(long ms) {
            return new Quality(true, ms, Long.MAX_VALUE);
        }

        static Quality narrow(long bytesPerSecond) {
            return new Quality(true, 0, bytesPerSecond);
        }

        long travelNs(int bytes) {
            return bytesPerSecond == Long.MAX_VALUE
                    ? 0
                    : TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        }
    }

    /** Starts a relay for the port on which a node will listen. */
    public void add(String node, int port) {
        ServerBootstrap server = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(new Connection(node, port, channel));
                    }
                });
        Channel bound = server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .syncUninterruptibly()
                .channel();
        int relay = ((InetSocketAddress) bound.localAddress()).getPort();
        relays.put(node, new Endpoint("127.0.0.1", relay));
    }

    /** Returns the address of the node's relay, which peers and clients connect to. */
    public Endpoint address(String node) {
        Endpoint relay = relays.get(node);
        if (relay == null) {
            throw new IllegalArgumentException("no node " + node);
        }
        return relay;
    }

    public void set(String from, String to, Quality quality) {
        onLoop(() -> {
            qualities.put(new Direction(from, to), quality);
            connections.forEach(Connection::drain);
        });
    }

    /** Restores good quality in all directions and delivers the buffered bytes. */
    void heal() {
        onLoop(() -> {
            qualities.clear();
            connections.forEach(Connection::drain);
        });
    }

    /** Resets all connections between two parties. */
    void cut(String one, String other) {
        onLoop(() -> between(one, other).forEach(Connection::reset));
    }

    /**
     * Resets each connection between two parties in the middle of a frame. The next chunk is
     * delivered without its last byte, and the reset follows.
     */
    void tear(String one, String other) {
        onLoop(() -> between(one, other).forEach(c -> c.torn = true));
    }

    /**
     * Resets the connections between a party and the relays. The other parties stay connected to
     * the relays, which silently drop anything sent on those connections.
     */
    void vanish(String party) {
        onLoop(() -> select(c -> c.joins(party)).forEach(c -> c.vanish(party)));
    }

    private Collection<Connection> between(String one, String other) {
        return select(c -> c.joins(one) && c.joins(other));
    }

    /** Returns a copy, because a connection removes itself from the list when it closes. */
    private Collection<Connection> select(Predicate<Connection> wanted) {
        return connections.stream().filter(wanted).toList();
    }

    private void onLoop(Runnable change) {
        loop.submit(change).syncUninterruptibly();
    }

    @Override
    public void close() {
        onLoop(() -> select(c -> true).forEach(Connection::reset));
        group.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** One relayed connection to a node. Used only on the event loop. */
    private final class Connection {
        private final String node;
        private final int port;
        private final Pipe out;
        private final Pipe back;

        /** The party that opened the connection, or null until its first frame arrives. */
        private @Nullable String dialler;

        private boolean torn;

        Connection(String node, int port, Channel near) {
            this.node = node;
            this.port = port;
            out = new Pipe(this, near);
            back = new Pipe(this, null);
            back.sink = near;
            near.pipeline().addLast(out);
        }

        boolean joins(String party) {
            return party.equals(node) || party.equals(dialler);
        }

        /** Identifies the party from its first bytes, and connects to the node from its address. */
        void identify(ByteBuf first, InetSocketAddress from) {
            dialler = dialler(first);
            ChannelFuture dialled = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .localAddress(from.getAddress(), 0)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .handler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel far) {
                            back.source = far;
                            far.pipeline().addLast(back);
                        }
                    })
                    .connect(InetAddress.getLoopbackAddress(), port);
            dialled.addListener(done -> {
                if (done.isSuccess()) {
                    out.sink = dialled.channel();
                    out.drain();
                } else {
                    reset();
                }
            });
        }

        /**
         * Returns the sender's node id from the handshake, or {@link #CLIENTS} if there is no id.
         */
        private static String dialler(ByteBuf first) {
            try {
                Frame frame = Frame.decode(first.nioBuffer(), FrameLimits.FIRST);
                String from =
                        frame == null ? "" : Hello.parseFrom(frame.header()).getNode();
                return from.isEmpty() ? CLIENTS : from;
            } catch (FrameException | InvalidProtocolBufferException notAHello) {
                return CLIENTS;
            }
        }

        Quality quality(Pipe pipe) {
            String from = String.valueOf(dialler);
            Direction direction =
                    pipe == out ? new Direction(from, node) : new Direction(node, from);
            return qualities.getOrDefault(direction, Quality.GOOD);
        }

        void drain() {
            out.drain();
            back.drain();
        }

        void reset() {
            out.resetSource();
            back.resetSource();
        }

        void vanish(String party) {
            Pipe of = party.equals(node) ? back : out;
            Pipe other = of == out ? back : out;
            other.lost = true;
            of.lost = true;
            of.resetSource();
        }

        void ended() {
            if (!out.isOpen() && !back.isOpen()) {
                connections.remove(this);
                out.release();
                back.release();
            }
        }
    }

    private record Chunk(ByteBuf bytes, long due) {}

    /** One direction of a connection. It buffers bytes from its source until they are due. */
    private final class Pipe extends ChannelInboundHandlerAdapter {
        private final Connection connection;
        private final Deque<Chunk> waiting = new ArrayDeque<>();
        private @Nullable Channel source;
        private @Nullable Channel sink;
        private long lastDue;
        private int held;
        private boolean timed;
        private boolean ended;
        private boolean lost;

        Pipe(Connection connection, @Nullable Channel source) {
            this.connection = connection;
            this.source = source;
        }

        boolean isOpen() {
            return source != null && source.isOpen();
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (lost) {
                bytes.release();
                return;
            }
            if (connection.dialler == null) {
                connection.identify(bytes, (InetSocketAddress) ctx.channel().remoteAddress());
            }
            Quality quality = connection.quality(this);
            long arrival = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(quality.delayMs);
            lastDue = Math.max(arrival, lastDue) + quality.travelNs(bytes.readableBytes());
            held += bytes.readableBytes();
            waiting.add(new Chunk(bytes, lastDue));
            ctx.channel().config().setAutoRead(held < WINDOW);
            drain();
        }

        /** Sends the chunks that are due, and sets a timer for the next chunk. */
        void drain() {
            if (lost || sink == null || !connection.quality(this).open) {
                return;
            }
            long now = System.nanoTime();
            while (!waiting.isEmpty() && waiting.getFirst().due <= now && sink.isWritable()) {
                ByteBuf bytes = waiting.removeFirst().bytes;
                held -= bytes.readableBytes();
                if (connection.torn) {
                    tear(bytes, sink);
                    return;
                }
                sink.writeAndFlush(bytes, sink.voidPromise());
            }
            if (source != null) {
                source.config().setAutoRead(held < WINDOW);
            }
            if (waiting.isEmpty()) {
                if (ended) {
                    sink.close();
                }
            } else if (!timed && waiting.getFirst().due > now) {
                timed = true;
                loop.schedule(this::timeOut, waiting.getFirst().due - now, TimeUnit.NANOSECONDS);
            }
        }

        private void timeOut() {
            timed = false;
            drain();
        }

        private void tear(ByteBuf bytes, Channel to) {
            to.writeAndFlush(bytes.slice(0, bytes.readableBytes() - 1))
                    .addListener(done -> connection.reset());
        }

        void resetSource() {
            if (source != null && source.isOpen()) {
                source.config().setOption(ChannelOption.SO_LINGER, 0);
                source.close();
            }
        }

        void release() {
            waiting.forEach(chunk -> chunk.bytes.release());
            waiting.clear();
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            ended = true;
            drain();
            connection.ended();
        }

        /** Resumes the opposite pipe, which writes to the channel that this pipe reads from. */
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            connection.drain();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
