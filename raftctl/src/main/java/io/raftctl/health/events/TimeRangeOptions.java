package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedTime;
import io.raftd.text.InvalidInputException;
import io.raftd.units.Times;
import java.time.Instant;
import java.util.function.Function;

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
        Instant now = Instant.ofEpochMilli(nowMs);
        long from = since.get() == null
                ? Long.MIN_VALUE
                : parse("--since", since.get(), text -> Times.parseStart(text, now));
        long to = until.get() == null
                ? Long.MAX_VALUE
                : parse("--until", until.get(), text -> end(text, now));
        if (from > to) {
            throw Failure.usage("--since '" + since.get() + "' is later than --until '"
                            + until.get() + "'")
                    .withNext("swap the two values");
        }
        if (since.get() != null) {
            new TypedTime("--since", since.get()).warnOfZone(globals, nowMs);
        }
        return new Span(from, to);
    }

    private Instant end(String text, Instant now) {
        return since.get() == null
                ? Times.parse(text, now)
                : Times.parseEnd(text, since.get(), now);
    }

    private static long parse(String option, String text, Function<String, Instant> parser) {
        try {
            return parser.apply(text).toEpochMilli();
        } catch (InvalidInputException e) {
            throw e.at(option);
        }
    }
}
