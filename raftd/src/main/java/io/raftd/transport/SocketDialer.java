package io.raftd.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.NetUtil;
import io.raftd.protocol.Endpoint;
import io.raftd.security.NodeTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives the links real sockets, and the event loop's clock. */
public final class SocketDialer implements Dialer {
    /**
     * A link drops messages while its write buffer is above the high water mark. The mark is higher
     * than the number of unacknowledged bytes that a leader may have in flight. Normal replication
     * therefore stays below the mark, and a link drops only data that would be resent anyway.
     */
    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(8 << 20, 32 << 20);

    private static final long BYTES = 1 << 20;

    private final Sockets sockets;
    private final NameLookups names;
    private final @Nullable NodeTls tls;
    private final @Nullable LinkFaults faults;
    private final Consumer<Throwable> fatal;
    private final ByteBudget budget = new ByteBudget(BYTES);

    /** {@code fatal} receives any exception from a timer. */
    public SocketDialer(
            Sockets sockets,
            NameLookups.Resolver resolver,
            @Nullable NodeTls tls,
            @Nullable LinkFaults faults,
            Consumer<Throwable> fatal) {
        this.sockets = sockets;
        names = new NameLookups(sockets.loop(), resolver);
        this.tls = tls;
        this.faults = faults;
        this.fatal = fatal;
    }

    @Override
    public @Nullable LinkFaults faults() {
        return faults;
    }

    Sockets sockets() {
        return sockets;
    }

    /** Returns the memory budget that all links share for buffering partly received frames. */
    ByteBudget budget() {
        return budget;
    }

    Bootstrap bootstrap() {
        return sockets.client()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Handshake.TIMEOUT_MS)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS);
    }

    @Override
    public void resolve(
            String address, Consumer<List<InetSocketAddress>> found, Consumer<String> failed) {
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse(address);
        } catch (IllegalArgumentException e) {
            failed.accept(String.valueOf(e.getMessage()));
            return;
        }
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(endpoint.host());
        if (literal != null) {
            found.accept(List.of(new InetSocketAddress(literal, endpoint.port())));
            return;
        }
        names.resolve(endpoint.host(), hosts -> {
            if (hosts.isEmpty()) {
                failed.accept("unknown host " + endpoint.host());
            } else {
                found.accept(hosts.stream()
                        .map(host -> new InetSocketAddress(host, endpoint.port()))
                        .toList());
            }
        });
    }

    @Override
    public Connection connection(PeerLink link) {
        return new OutboundPeer(this, link, tls);
    }

    @Override
    public long nanoTime() {
        return sockets.loop().ticker().nanoTime();
    }

    @Override
    public long random(long bound) {
        return ThreadLocalRandom.current().nextLong(bound);
    }

    @Override
    public void schedule(Runnable action, long delayMs) {
        sockets.loop().schedule(action, delayMs, TimeUnit.MILLISECONDS).addListener(ended -> {
            if (!ended.isSuccess() && !ended.isCancelled()) {
                fatal.accept(ended.cause());
            }
        });
    }
}
