package io.raftctl.dashboard.model;

import io.raftctl.log.RecentEntries.Line;
import io.raftd.text.InvalidInputException;
import io.raftd.units.Times;

import java.time.Instant;

/** A place in the log to which the operator wants to go. */
public sealed interface LogPlace {
    record Index(long index) implements LogPlace {}

    /** The first entry from a moment on, by the clock of the leader. */
    record Time(long timeMs) implements LogPlace {}

    /** The entry with which a term begins. */
    record Term(long term) implements LogPlace {}

    /** Reads an index, or a time as {@code --since} does. Throws InvalidInputException. */
    static LogPlace parse(String typed, long nowMs) {
        String digits = typed.strip().replace(",", "");
        if (digits.matches("\\d{1,18}")) {
            return new Index(Long.parseLong(digits));
        }
        try {
            return new Time(Times.parseStart(typed, Instant.ofEpochMilli(nowMs)).toEpochMilli());
        } catch (InvalidInputException | ArithmeticException _) {
            throw new InvalidInputException(
                    "'" + typed + "' is not a valid index or time",
                    "write 8214, 10:41 (UTC) or 15m");
        }
    }

    /** Returns a negative number, zero or a positive one for an entry before, at or after here. */
    default int compare(Line entry) {
        return switch (this) {
            case Index(long index) -> Long.compare(entry.index(), index);
            case Time(long timeMs) -> Long.compare(entry.timeMs(), timeMs);
            case Term(long term) -> Long.compare(entry.term(), term);
        };
    }
}
