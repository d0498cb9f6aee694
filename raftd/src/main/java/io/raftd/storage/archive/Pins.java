package io.raftd.storage.archive;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the states from which clients are replaying. A pin lapses a minute after the last read,
 * and an hour after the last one that got further, so that no client can keep files for good.
 */
final class Pins {
    static final long IDLE_MS = 60_000;
    static final long MAX_MS = 3_600_000;

    private record Pin(long position, long movedMs, long readMs) {
        Pin followedBy(Pin next) {
            return next.position > position ? next : new Pin(position, movedMs, next.readMs);
        }
    }

    private final Map<Long, Long> justRead = new HashMap<>();
    private final Map<Long, Pin> pins = new HashMap<>();

    /** Notes a read of the state at this index, which a replay needs before any entry. */
    void readState(long index, long offset) {
        justRead.merge(index, Long.MIN_VALUE + offset, Math::max);
    }

    /** Notes a read of the log after the state at this index. */
    void readLog(long index, long entry) {
        justRead.merge(index, entry, Math::max);
    }

    /** Returns the indexes that are pinned now. The clock may have been set since the last call. */
    Set<Long> at(long nowMs) {
        pins.values().removeIf(pin -> Math.abs(nowMs - pin.readMs) > IDLE_MS);
        justRead.forEach((index, position) ->
                pins.merge(index, new Pin(position, nowMs, nowMs), Pin::followedBy));
        justRead.clear();
        return pins.entrySet().stream()
                .filter(pin -> nowMs - pin.getValue().movedMs <= MAX_MS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
