package io.raftd.server;

import io.raftd.raft.Event;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thins out repeated election timeouts and pre-votes before they reach the event journal.
 *
 * <p>A partitioned node produces these events endlessly. The journal is bounded, so they would push
 * out the events that explain the problem. The first {@value #ALWAYS_RECORDED} occurrences are
 * recorded, then the 8th, the 16th and so on.
 */
final class RepeatedEvents {
    private static final int ALWAYS_RECORDED = 4;
    private static final int MAX_KINDS = 1000;

    private final Map<List<?>, Long> counts = new HashMap<>();

    /** Returns how often the event has occurred, or 0 if this occurrence should not be recorded. */
    long count(Event event) {
        List<?> kind = kind(event);
        if (kind == null) {
            return countOther(event);
        }
        if (counts.size() >= MAX_KINDS) {
            counts.clear();
        }
        long times = counts.merge(kind, 1L, Long::sum);
        return times <= ALWAYS_RECORDED || Long.bitCount(times) == 1 ? times : 0;
    }

    /** Handles an event that is always recorded. Progress in an election resets all counts. */
    private long countOther(Event event) {
        boolean progress = event instanceof Event.LeaderChanged
                || event instanceof Event.VotesRequested
                || event instanceof Event.VoteCast
                || event instanceof Event.SteppedDown;
        if (progress) {
            counts.clear();
        }
        return 1;
    }

    /**
     * Returns a key that is equal for events that differ only in time, or null if the event is
     * always recorded. The key is a list, because hashing or comparing a record makes the JVM
     * generate classes that stay in memory.
     */
    private static @Nullable List<?> kind(Event event) {
        if (event instanceof Event.ElectionTimeout e) {
            return kind(event, e.term(), e.hearing().leader(), e.hindrance());
        } else if (event instanceof Event.VotesRequested e && e.preVote()) {
            return kind(event, e.term());
        } else if (event instanceof Event.VoteCast e && e.preVote()) {
            return kind(event, e.term(), e.candidate(), e.reason());
        } else if (event instanceof Event.VoteReceived e && e.preVote()) {
            return kind(event, e.term(), e.voter(), e.reason());
        }
        return null;
    }

    private static List<?> kind(Event event, @Nullable Object... what) {
        return List.of(event.getClass(), Arrays.asList(what));
    }
}
