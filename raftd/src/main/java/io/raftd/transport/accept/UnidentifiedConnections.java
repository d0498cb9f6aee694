package io.raftd.transport.accept;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Ticker;
import io.raftd.security.Credentials;
import io.raftd.security.HandshakeQueue;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of accepted connections that have not finished their handshake. When the limit
 * is exceeded, this class finds the remote host that has the most such connections, and closes the
 * oldest of that host's connections. A host that floods the node therefore cannot displace the
 * handshakes of other hosts. But while over a quarter of the places wait for a TLS handshake to
 * begin, the last of those is closed, so that no work is lost. Use this class only on the event
 * loop.
 */
public final class UnidentifiedConnections {
    private static final Logger log = LoggerFactory.getLogger(UnidentifiedConnections.class);
    private static final long WARNING_INTERVAL = TimeUnit.MINUTES.toNanos(1);

    private final int limit;
    private final @Nullable HandshakeQueue queue;
    private final Ticker clock;
    private final Map<Channel, String> hosts = new HashMap<>();
    private final Map<String, Set<Channel>> byHost = new LinkedHashMap<>();
    private long nextWarningAt;

    /** {@code queue} is null on a node without TLS. */
    public UnidentifiedConnections(int limit, @Nullable HandshakeQueue queue, Ticker clock) {
        this.queue = queue;
        this.clock = clock;
        this.limit = limit;
        nextWarningAt = clock.nanoTime();
    }

    public void add(Channel channel) {
        String host = Credentials.hostOf(channel);
        byHost.computeIfAbsent(host, _ -> new LinkedHashSet<>()).add(channel);
        hosts.put(channel, host);
        channel.closeFuture().addListener(_ -> remove(channel));
        if (hosts.size() > limit) {
            Channel last = queue == null ? null : queue.lastBeyond(limit / 4);
            evict(last == null ? oldestOfLargestHost() : last);
        }
    }

    private Channel oldestOfLargestHost() {
        return Collections.max(byHost.values(), Comparator.comparingInt(Set::size))
                .iterator()
                .next();
    }

    public void remove(Channel channel) {
        byHost.computeIfPresent(hosts.remove(channel), (_, channels) -> {
            channels.remove(channel);
            return channels.isEmpty() ? null : channels;
        });
    }

    private void evict(Channel channel) {
        long now = clock.nanoTime();
        if (now - nextWarningAt >= 0) {
            nextWarningAt = now + WARNING_INTERVAL;
            log.warn(
                    "more than {} connections have not finished their handshake; closing the"
                            + " oldest from {} to avoid 'Too many open files'",
                    limit,
                    hosts.get(channel));
        }
        remove(channel);
        closeAtOnce(channel);
    }

    /**
     * Frees a connection's file descriptor now. An ordinary close waits for seconds if TLS cannot
     * send its last alert, because the other side reads nothing or a task is still in the queue.
     */
    public static void closeAtOnce(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }
}
