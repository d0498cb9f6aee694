package io.raftd.transport.accept;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Ticker;
import io.raftd.security.Credentials;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of accepted connections that have not finished their handshake. When the limit
 * is exceeded, this class finds the remote host that has the most such connections, and closes the
 * oldest of that host's connections. A host that floods the node therefore cannot displace the
 * handshakes of other hosts. Use this class only on the event loop.
 */
public final class UnidentifiedConnections {
    private static final Logger log = LoggerFactory.getLogger(UnidentifiedConnections.class);
    private static final long WARNING_INTERVAL = TimeUnit.MINUTES.toNanos(1);

    /** A host with more unfinished handshakes than this counts as flooding. */
    private static final int FLOOD = 16;

    private final int limit;
    private final Ticker clock;
    private final Map<Channel, String> hosts = new HashMap<>();
    private final Map<String, Set<Channel>> byHost = new LinkedHashMap<>();
    private long nextWarningAt;

    public UnidentifiedConnections(int limit, Ticker clock) {
        this.clock = clock;
        this.limit = limit;
        nextWarningAt = clock.nanoTime();
    }

    /** Adds a connection. Returns false if its host is flooding the node. */
    public boolean add(Channel channel) {
        String host = Credentials.hostOf(channel);
        Set<Channel> ofHost = byHost.computeIfAbsent(host, unused -> new LinkedHashSet<>());
        ofHost.add(channel);
        hosts.put(channel, host);
        channel.closeFuture().addListener(closed -> remove(channel));
        if (hosts.size() > limit) {
            evict(Collections.max(byHost.values(), Comparator.comparingInt(Set::size))
                    .iterator()
                    .next());
        }
        return ofHost.size() <= FLOOD;
    }

    public void remove(Channel channel) {
        byHost.computeIfPresent(hosts.remove(channel), (host, channels) -> {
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
        channel.close();
    }
}
