package io.raftctl.dashboard.view;

import java.time.Duration;
import java.util.stream.Stream;

/** How far back a picture over time reaches. */
public enum Zoom {
    MINUTE(Duration.ofMinutes(1)),
    FIVE_MINUTES(Duration.ofMinutes(5)),
    QUARTER_HOUR(Duration.ofMinutes(15)),
    HOUR(Duration.ofHours(1)),
    SIX_HOURS(Duration.ofHours(6)),
    DAY(Duration.ofDays(1)),
    WEEK(Duration.ofDays(7));

    final long spanMs;

    Zoom(Duration span) {
        spanMs = span.toMillis();
    }

    /** Returns the next shorter span, or this one if it is the shortest. */
    public Zoom in() {
        return Stream.of(values()).filter(each -> each.spanMs < spanMs).reduce(MINUTE, (a, b) -> b);
    }

    /** Returns the next longer span, or this one if it is the longest. */
    public Zoom out() {
        return covering(spanMs + 1);
    }

    static Zoom covering(long ms) {
        return Stream.of(values()).filter(each -> each.spanMs >= ms).findFirst().orElse(WEEK);
    }
}
