package io.raftctl.dashboard.view;

import io.raftctl.dashboard.model.DashboardState;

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

    /** Returns the shortest span that shows the last outage, if that was within an hour. */
    public static Zoom atOpening(DashboardState state) {
        return state.downtimes().stream()
                .filter(outage -> state.nowMs() - state.endOf(outage) < HOUR.spanMs)
                .reduce((older, newer) -> newer)
                .map(outage ->
                        covering(Math.min(HOUR.spanMs, (state.nowMs() - outage.timeMs()) * 5 / 4)))
                .orElse(MINUTE);
    }

    static Zoom covering(long ms) {
        return Stream.of(values()).filter(each -> each.spanMs >= ms).findFirst().orElse(WEEK);
    }
}
