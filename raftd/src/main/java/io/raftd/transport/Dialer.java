package io.raftd.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.NetUtil;
import io.raftd.protocol.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Provides name resolution, socket options and retry backoff for all links. A link is the outgoing
 * connection to one peer.
 */
final class Dialer {
    /**
     * The first delay of the retry backoff. After losing a stable connection, a link makes one
     * immediate attempt before it backs off.
     */
    static final long FIRST_DELAY_MS = 50;

    /**
     * A link drops messages while its write buffer is above the high water mark. The mark is higher
     * than the number of unacknowledged bytes that a leader may have in flight. Normal replication
     * therefore stays below the mark, and a link drops only data that would be resent anyway.
     */
    private static final WriteBufferWaterMark MARKS = new WriteBufferWaterMark(8 << 20, 32 << 20);

    private static final long BYTES = 1 << 20;

    private final Sockets sockets;
    private final NameLookups names;
    private final HandshakeInfo local;
    private final long maxDelayMs;
    private final PeerLinks.LinkEvents events;
    private final ByteBudget budget = new ByteBudget(BYTES);
    private @Nullable LinkFaults faults;

    /**
     * Creates a dialer.
     *
     * @param maxDelayMs the election timeout, and so the maximum delay between two connection
     *     attempts
     */
    Dialer(Sockets sockets, HandshakeInfo local, long maxDelayMs, PeerLinks.LinkEvents events) {

        this.sockets = sockets;
        names = new NameLookups(sockets.loop(), InetAddress::getByName);
        this.local = local;
        this.maxDelayMs = maxDelayMs;
        this.events = events;
    }

    /** Returns the time between two keepalives. */
    long tickMs() {
        return Math.max(250, Math.min(1000, maxDelayMs / 2));
    }

    /** Returns the silence after which a connection counts as dead. */
    long maxSilenceMs() {
        return Math.max(1000, 2 * maxDelayMs);
    }

    HandshakeInfo local() {
        return local;
    }

    PeerLinks.LinkEvents events() {
        return events;
    }

    /** Returns the injected link faults, or null if fault injection is disabled. */
    @Nullable
    LinkFaults faults() {
        return faults;
    }

    void inject(LinkFaults injected) {
        faults = injected;
    }

    EventLoop loop() {
        return sockets.loop();
    }

    /** Returns the memory budget that all links share for buffering partly received frames. */
    ByteBudget budget() {
        return budget;
    }

    Channel own(Channel channel) {
        return sockets.own(channel);
    }

    Bootstrap bootstrap() {
        return sockets.client()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Handshake.TIMEOUT_MS)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, MARKS);
    }

    /**
     * Resolves the address without caching the result. Calls {@code found} or {@code failed} on the
     * event loop.
     */
    void resolve(String address, Consumer<InetSocketAddress> found, Consumer<String> failed) {
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse(address);
        } catch (IllegalArgumentException e) {
            failed.accept(String.valueOf(e.getMessage()));
            return;
        }
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(endpoint.host());
        if (literal != null) {
            found.accept(new InetSocketAddress(literal, endpoint.port()));
            return;
        }
        names.resolve(endpoint.host(), host -> {
            if (host == null) {
                failed.accept("unknown host " + endpoint.host());
            } else {
                found.accept(new InetSocketAddress(host, endpoint.port()));
            }
        });
    }

    /**
     * Schedules a retry with exponential backoff, up to the maximum delay. The actual delay is
     * random, between 50 % and 100 % of the backoff.
     */
    Future<?> later(int failures, Runnable attempt) {
        long delay = Math.min(maxDelayMs, FIRST_DELAY_MS << Math.min(failures, 16));
        long drawn = delay / 2 + ThreadLocalRandom.current().nextLong(delay / 2 + 1);
        return loop().schedule(attempt, drawn, TimeUnit.MILLISECONDS);
    }

    /**
     * Schedules a connection attempt to run {@link #FIRST_DELAY_MS} after the last attempt. If that
     * time has already passed, the attempt runs immediately.
     *
     * @param lastNs the loop's time at the last attempt
     */
    Future<?> soon(long lastNs, Runnable attempt) {
        long next = lastNs + TimeUnit.MILLISECONDS.toNanos(FIRST_DELAY_MS);
        return loop().schedule(
                        attempt,
                        Math.max(0, next - loop().ticker().nanoTime()),
                        TimeUnit.NANOSECONDS);
    }
}
