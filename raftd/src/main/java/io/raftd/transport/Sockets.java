package io.raftd.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import io.raftd.protocol.TcpKeepalive;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * Owns the node's sockets and its single Netty event loop. The loop uses epoll if Netty's native
 * library is available, and NIO otherwise.
 */
public final class Sockets {
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final ChannelGroup channels;
    private final Class<? extends ServerChannel> listening;
    private final Class<? extends SocketChannel> connected;
    private final String kind;

    /** The times of {@link TcpKeepalive}, for which epoll and NIO have different options. */
    private final Map<ChannelOption<Integer>, Integer> keepalive;

    private Sockets(
            String kind,
            IoHandlerFactory handler,
            ThreadFactory threads,
            Class<? extends ServerChannel> listening,
            Class<? extends SocketChannel> connected,
            Map<ChannelOption<Integer>, Integer> keepalive) {
        this.kind = kind;
        this.group = new MultiThreadIoEventLoopGroup(1, threads, handler);
        this.loop = group.next();
        this.channels = new DefaultChannelGroup(loop);
        this.listening = listening;
        this.connected = connected;
        this.keepalive = keepalive;
    }

    /** Starts the event loop on a thread from the factory. */
    public static Sockets open(ThreadFactory threads) {
        return Epoll.isAvailable() ? openEpoll(threads) : openNio(threads);
    }

    /**
     * TCP sends no probes while data is unacknowledged. The user timeout, which NIO lacks, covers
     * that case.
     */
    private static Sockets openEpoll(ThreadFactory threads) {
        return new Sockets(
                "epoll",
                EpollIoHandler.newFactory(),
                threads,
                EpollServerSocketChannel.class,
                EpollSocketChannel.class,
                Map.of(
                        EpollChannelOption.TCP_KEEPIDLE, TcpKeepalive.IDLE_SECONDS,
                        EpollChannelOption.TCP_KEEPINTVL, TcpKeepalive.INTERVAL_SECONDS,
                        EpollChannelOption.TCP_KEEPCNT, TcpKeepalive.PROBES,
                        EpollChannelOption.TCP_USER_TIMEOUT, TcpKeepalive.SILENCE_SECONDS * 1000));
    }

    static Sockets openNio(ThreadFactory threads) {
        return new Sockets(
                "nio",
                NioIoHandler.newFactory(),
                threads,
                NioServerSocketChannel.class,
                NioSocketChannel.class,
                Map.of(
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        TcpKeepalive.IDLE_SECONDS,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        TcpKeepalive.INTERVAL_SECONDS,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
                        TcpKeepalive.PROBES));
    }

    public EventLoop loop() {
        return loop;
    }

    /** Returns the I/O mechanism in use, "epoll" or "nio". */
    public String kind() {
        return kind;
    }

    /**
     * Closes all sockets and then stops the event loop. Netty does not always close the sockets
     * itself: if the loop notices the shutdown between two iterations, it exits and leaves them
     * open.
     */
    public Future<?> close() {
        channels.close().addListener(_ -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
        return group.terminationFuture();
    }

    /** Registers a channel so that {@link #close} closes it. */
    <C extends Channel> C own(C channel) {
        channels.add(channel);
        return channel;
    }

    /** The backlog is the system's largest, so that a wave of clients leaves space for others. */
    ServerBootstrap server() {
        ServerBootstrap server = new ServerBootstrap()
                .group(loop)
                .channel(listening)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true);
        keepalive.forEach(server::childOption);
        return server;
    }

    Bootstrap client() {
        Bootstrap client = new Bootstrap()
                .group(loop)
                .channel(connected)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
        keepalive.forEach(client::option);
        return client;
    }
}
