package io.raftd.server.events;

import io.raftd.names.EventType;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Records that the process did not run for a while, and that the wall clock has jumped. */
public final class ClockRecorder {
    private static final long NOTABLE_MS = 2000;

    private final BiConsumer<EventType, Map<String, @Nullable Object>> journal;
    private @Nullable Long lastNs;
    private long lastWallMs;

    public ClockRecorder(BiConsumer<EventType, Map<String, @Nullable Object>> journal) {
        this.journal = journal;
    }

    /** Takes a reading of both clocks. Call this at least once a second. */
    public void observe(long nowNs, long wallMs) {
        if (lastNs != null) {
            long passedMs = (nowNs - lastNs) / 1_000_000;
            long jumpMs = wallMs - lastWallMs - passedMs;
            if (Math.abs(jumpMs) > NOTABLE_MS) {
                journal.accept(EventType.CLOCK_JUMPED, Map.of("byMs", jumpMs));
            }
            if (passedMs > NOTABLE_MS) {
                journal.accept(EventType.PAUSED, Map.of("pausedMs", passedMs));
            }
        }
        lastNs = nowNs;
        lastWallMs = wallMs;
    }
}
