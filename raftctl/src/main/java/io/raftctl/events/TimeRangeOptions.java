package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.units.Quantities;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** The {@code --since} and {@code --until} options, which limit events to a time range. */
final class TimeRangeOptions {
    private @Nullable String since;
    private @Nullable String until;

    void describe(Syntax syntax) {
        syntax.option("--since")
                .label("TIME")
                .about("not before this time, such as 2026-01-31T12:00:00Z, or so long ago, "
                        + "such as 10m")
                .takes(String.class, value -> since = value);
        syntax.option("--until")
                .label("TIME")
                .about("not after this time")
                .takes(String.class, value -> until = value);
    }

    /** A time range in ms since the epoch. Both ends are inclusive. */
    record Span(long from, long to) {
        boolean has(long timeMs) {
            return from <= timeMs && timeMs <= to;
        }
    }

    boolean hasBeginning() {
        return since != null;
    }

    boolean hasEnd() {
        return until != null;
    }

    /**
     * Returns the requested range. Relative times such as {@code 10m} count back from
     * {@code nowMs}.
     */
    Span span(long nowMs) {
        long from = since == null ? Long.MIN_VALUE : parse("--since", since, nowMs);
        long to = until == null ? Long.MAX_VALUE : parse("--until", until, nowMs);
        if (from > to) {
            throw Failure.usage("--since is later than --until: nothing is between them");
        }
        return new Span(from, to);
    }

    private static long parse(String option, String text, long nowMs) {
        try {
            boolean date = text.indexOf('T') > 0 || text.indexOf('t') > 0;
            return date
                    ? OffsetDateTime.parse(text).toInstant().toEpochMilli()
                    : nowMs - Quantities.positiveDuration(text).toMillis();
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
            throw Failure.usage(option + " '" + text + "' is neither a time such as"
                    + " 2026-01-31T12:00:00Z nor a duration such as 10m");
        }
    }
}
