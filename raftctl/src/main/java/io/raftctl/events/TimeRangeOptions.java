package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedTime;
import io.raftd.text.InvalidInputException;
import io.raftd.units.Times;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@code --since} and {@code --until} options, which limit events or messages to a time range.
 */
public final class TimeRangeOptions {
    private @Nullable String since;
    private @Nullable String until;

    public void describe(Syntax syntax) {
        syntax.option("--since")
                .label("TIME")
                .about("start at this time (UTC), such as 03:20, 2026-01-31 or"
                        + " 2026-01-31T12:00:00Z. TIME can also be a duration: 10m means 10"
                        + " minutes ago, and 1d means one day ago")
                .takes(String.class, value -> since = value);
        syntax.option("--until")
                .label("TIME")
                .about("end at this time; takes the same forms as --since")
                .takes(String.class, value -> until = value);
    }

    /** A time range in ms since the epoch. Both ends are inclusive. */
    public record Span(long from, long to) {
        public boolean has(long timeMs) {
            return from <= timeMs && timeMs <= to;
        }
    }

    public boolean hasBeginning() {
        return since != null;
    }

    public boolean hasEnd() {
        return until != null;
    }

    /**
     * Returns the requested range. Relative times such as {@code 10m} count back from
     * {@code nowMs}.
     */
    public Span span(Globals globals, long nowMs) {
        Instant now = Instant.ofEpochMilli(nowMs);
        long from = since == null
                ? Long.MIN_VALUE
                : parse("--since", since, text -> Times.parseStart(text, now));
        long to = until == null ? Long.MAX_VALUE : parse("--until", until, text -> end(text, now));
        if (from > to) {
            throw Failure.usage("--since '" + since + "' is later than --until '" + until + "'")
                    .withNext("swap the two values");
        }
        if (since != null) {
            new TypedTime("--since", since).warnOfZone(globals, nowMs);
        }
        return new Span(from, to);
    }

    private Instant end(String text, Instant now) {
        return since == null ? Times.parse(text, now) : Times.parseEnd(text, since, now);
    }

    private static long parse(String option, String text, Function<String, Instant> parser) {
        try {
            return parser.apply(text).toEpochMilli();
        } catch (InvalidInputException e) {
            throw e.at(option);
        }
    }
}
