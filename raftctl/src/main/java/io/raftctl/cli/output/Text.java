package io.raftctl.cli.output;

import io.raftd.text.Phrases;
import io.raftd.text.StrictText;
import io.raftd.text.TerminalText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats bytes, sizes, durations and times for display. */
public final class Text {
    private static final int MAX_CELL_LENGTH = 40;

    private Text() {}

    /** Decodes UTF-8, or returns null if the bytes are not valid UTF-8. */
    public static @Nullable String utf8(byte[] bytes) {
        return StrictText.decode(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Returns the bytes as one line that is safe to print on a terminal. Control characters are
     * escaped as {@code \xNN}. If the input is not valid UTF-8, all non-ASCII bytes are escaped
     * too. A backslash is escaped only where it would look like the start of such an escape.
     */
    public static String printable(byte[] bytes) {
        return printable(bytes, utf8(bytes) != null);
    }

    /** {@code utf8} says whether the value that these bytes are a piece of is valid UTF-8. */
    static String printable(byte[] bytes, boolean utf8) {
        String text =
                new String(bytes, utf8 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
        if (text.contains("\\x")) {
            text = text.replaceAll("\\\\(?=x[0-9a-f]{2})", "\\\\x5c");
        }
        if (utf8) {
            return TerminalText.escape(text);
        }
        StringBuilder line = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.ISO_8859_1)) {
            line.append(b >= ' ' && b < 0x7f ? (char) b : TerminalText.escape(b));
        }
        return line.toString();
    }

    /** Truncates a line to fit a table column, and appends "..." if it was too long. */
    public static String start(String line) {
        String start = DisplayWidth.prefix(line, MAX_CELL_LENGTH);
        return start.length() == line.length() ? line : start + "...";
    }

    /** Formats a size for a table cell, such as {@code 1.5MiB}. */
    public static String size(long bytes) {
        return Phrases.cell(Phrases.size(bytes));
    }

    /** Formats a duration for a table cell, such as {@code 250ms} or {@code 4m12s}. */
    public static String duration(long ms) {
        return Phrases.cell(Phrases.duration(ms));
    }

    /**
     * Formats a time in UTC as {@code 03:20:07Z}. If the time is on a different day from
     * {@code nowMs}, the result starts with the month and day. If the year differs too, the result
     * also includes the year.
     */
    public static String clock(long epochMs, long nowMs) {
        String time = clockWithMillis(epochMs, nowMs);
        return time.substring(0, time.lastIndexOf('.')) + "Z";
    }

    /** Formats a time like {@link #clock}, but with milliseconds: {@code 03:20:07.404Z}. */
    public static String clockWithMillis(long epochMs, long nowMs) {
        String time = time(epochMs);
        String now = time(nowMs);
        int clockStart = time.indexOf('T') + 1;
        int monthStart = clockStart - "MM-DDT".length();
        int start = time.regionMatches(0, now, 0, clockStart)
                ? clockStart
                : time.regionMatches(0, now, 0, monthStart) ? monthStart : 0;
        return time.substring(start).replace('T', ' ');
    }

    /**
     * Formats a duration without rounding, as a user would type it in an option: {@code 990ms},
     * {@code 90s} or {@code 2m}.
     */
    public static String exactly(long ms) {
        if (ms % 60_000 == 0) {
            return ms / 60_000 + "m";
        }
        return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
    }

    /** Formats milliseconds since the epoch as an RFC 3339 time in UTC, with milliseconds. */
    public static String time(long epochMs) {
        return Rfc3339.FORMAT.format(Instant.ofEpochMilli(epochMs));
    }

    /**
     * Creates the formatter on first use. The formatter loads slowly, and most commands print no
     * timestamps.
     */
    private static final class Rfc3339 {
        static final DateTimeFormatter FORMAT =
                new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);
    }
}
