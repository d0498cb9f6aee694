package io.raftd.security;

import io.raftd.names.EventType;
import io.raftd.protocol.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records refused connections, refused requests and administrative requests as {@code access}
 * events in the node's event journal. This class is thread-safe and does no I/O.
 *
 * <p>The event journal has a fixed size, so a flood of events would displace older ones. The trail
 * therefore limits what it records in each period, which is the time between two calls of
 * {@link #endPeriod}. It records the first occurrence of an event at once, and only counts the
 * repetitions. After {@value #MAX_DISTINCT} different events, it drops new events that report a
 * refusal. It never drops the event of a permitted request.
 */
public final class AuditTrail {
    static final int MAX_DISTINCT = 64;

    /** The value of the {@code action} field in the event for a refused connection. */
    static final String CONNECT = "connect";

    /** The same for a refused login. */
    public static final String LOG_IN = "log in";

    /**
     * After this many different events, the trail drops new refusals of unknown callers. The limit
     * is lower than {@link #MAX_DISTINCT}, because anyone can cause such events.
     */
    static final int MAX_CONNECTS = 16;

    /**
     * Repeated requests to read the Raft log or the node's messages are summed up over this many
     * periods instead of one, because a dashboard or a follower of the messages reads all the time.
     */
    static final int LOG_READ_PERIODS = 60;

    private static final Set<String> LOG_READS = Set.of("log read", "messages read");

    private final BiConsumer<EventType, Map<String, ?>> journal;
    private final Map<Map<String, @Nullable Object>, Long> repetitions = new LinkedHashMap<>();
    private final Map<Map<String, @Nullable Object>, Long> logReads = new LinkedHashMap<>();
    private final boolean coversPlain;
    private long periods;
    private long dropped;

    /**
     * Creates a trail. {@code journal} receives each event's type and fields, and must not block.
     * {@code usesTls} is false for a node that has no TLS.
     */
    public AuditTrail(BiConsumer<EventType, Map<String, ?>> journal, boolean usesTls) {
        this.journal = journal;
        coversPlain = usesTls;
    }

    /** Returns whether callers without TLS are recorded even if the cluster has no users. */
    boolean coversPlain() {
        return coversPlain;
    }

    /** Returns whether the event was written, and not only counted. */
    public synchronized boolean record(
            @Nullable String who,
            String host,
            String action,
            ErrorCode result,
            @Nullable String reason) {
        Map<String, @Nullable Object> event = new LinkedHashMap<>();
        event.put("who", who);
        event.put("from", host);
        event.put("action", action);
        event.put("result", result.name());
        event.put("reason", reason);
        var counts =
                LOG_READS.contains(action) && result != ErrorCode.DENIED ? logReads : repetitions;
        if (counts.containsKey(event)) {
            counts.merge(event, 1L, Long::sum);
            return false;
        }
        if (counts.size() < (isForAnyone(who, action) ? MAX_CONNECTS : MAX_DISTINCT)) {
            counts.put(event, 0L);
        } else if (result == ErrorCode.DENIED) {
            dropped++;
            return false;
        }
        write(event, 1);
        return true;
    }

    private static boolean isForAnyone(@Nullable String who, String action) {
        return who == null || action.equals(CONNECT) || action.equals(LOG_IN);
    }

    /** Records the counted repetitions and the number of dropped refusals. */
    public synchronized void flush() {
        logReads.forEach(this::write);
        logReads.clear();
        flushPeriod();
    }

    /** Works like {@link #flush}, but keeps counting log reads until their longer period ends. */
    public synchronized void endPeriod() {
        if (++periods % LOG_READ_PERIODS == 0) {
            flush();
        } else {
            flushPeriod();
        }
    }

    private void flushPeriod() {
        repetitions.forEach(this::write);
        repetitions.clear();
        if (dropped > 0) {
            journal.accept(EventType.ACCESS_DROPPED, Map.of("count", dropped));
            dropped = 0;
        }
    }

    private void write(Map<String, @Nullable Object> event, long count) {
        if (count > 0) {
            Map<String, @Nullable Object> counted = new LinkedHashMap<>(event);
            counted.put("count", count);
            journal.accept(EventType.ACCESS, counted);
        }
    }
}
