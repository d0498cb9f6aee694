package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedTime;

/**
 * The {@code --since} and {@code --until} options, which limit events or messages to a time range.
 */
public final class TimeRangeOptions {
    private final Option<String> since;
    private final Option<String> until;

    public TimeRangeOptions(Syntax syntax) {
        since = syntax.text("--since TIME", """
                start at this time (UTC), such as 03:20, 2026-01-31 or 2026-01-31T12:00:00Z. TIME
                can also be a duration: 10m means 10 minutes ago, and 1d means one day ago
                """);
        until = syntax.text("--until TIME", "end at this time; takes the same forms as --since");
    }

    /** A time range in ms since the epoch. Both ends are inclusive. */
    public record Span(long from, long to) {
        public boolean has(long timeMs) {
            return from <= timeMs && timeMs <= to;
        }
    }

    public boolean hasBeginning() {
        return since.get() != null;
    }

    public boolean hasEnd() {
        return until.get() != null;
    }

    /**
     * Returns the requested range. Relative times such as {@code 10m} count back from
     * {@code nowMs}.
     */
    public Span span(Globals globals, long nowMs) {
        TypedTime start = since.get() == null ? null : new TypedTime("--since", since.get());
        long from = start == null ? Long.MIN_VALUE : start.timeMs(nowMs);
        long to = until.get() == null
                ? Long.MAX_VALUE
                : TypedTime.end("--until", until.get(), start).timeMs(nowMs);
        if (from > to) {
            throw Failure.usage("--since '" + since.get() + "' is later than --until '"
                            + until.get() + "'")
                    .withNext("swap the two values");
        }
        if (start != null) {
            start.warnOfZone(globals, nowMs);
        }
        return new Span(from, to);
    }
}
