package io.raftd.storage.archive;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the states from which clients are replaying. A pin lapses a minute after the last read,
 * and an hour after the first, so that no client can keep files for good.
 */
final class Pins {
    static final long IDLE_MS = 60_000;
    static final long MAX_MS = 3_600_000;

    private record Pin(long firstMs, long lastMs) {}

    private final Set<Long> justRead = new HashSet<>();
    private final Map<Long, Pin> pins = new HashMap<>();

    /** Notes a read of the state at this index, or of the log after it. */
    void read(long index) {
        justRead.add(index);
    }

    /** Returns the indexes that are pinned now. The clock may have been set since the last call. */
    Set<Long> at(long nowMs) {
        pins.values().removeIf(pin -> Math.abs(nowMs - pin.lastMs) > IDLE_MS);
        for (long index : justRead) {
            pins.merge(index, new Pin(nowMs, nowMs), (old, now) -> new Pin(old.firstMs, nowMs));
        }
        justRead.clear();
        return pins.entrySet().stream()
                .filter(pin -> nowMs - pin.getValue().firstMs <= MAX_MS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
