package io.raftctl.cli.output;

import io.raftd.text.Phrases;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats times, latencies and rates compactly for table cells. */
public final class ShortText {
    private static final String NONE = "-";

    private ShortText() {}

    public static String orNone(@Nullable Object value) {
        String text = value == null ? "" : value.toString();
        return text.isEmpty() ? NONE : text;
    }

    /** Formats a UTC time, such as {@code 12:03:04.123}. Adds the date for any day but today. */
    public static String clock(long epochMs, long nowMs) {
        String time = Text.time(epochMs);
        int t = time.indexOf('T');
        String clock = time.substring(t + 1, time.length() - 1);
        return time.substring(0, t).equals(day(nowMs))
                ? clock
                : time.substring(Math.max(0, t - 5), t) + " " + clock.substring(0, 8);
    }

    private static String day(long epochMs) {
        String time = Text.time(epochMs);
        return time.substring(0, time.indexOf('T'));
    }

    /** Formats an elapsed time in whole seconds, such as {@code 0s} or {@code 4m12s}. */
    public static String age(long ms) {
        return ms < 1000 ? "0s" : Text.duration(ms - ms % 1000);
    }

    /** Formats a UTC time in whole seconds. Only the clock in the first line has the suffix Z. */
    public static String utc(long epochMs, long nowMs) {
        return Text.clock(epochMs, nowMs).replace("Z", "");
    }

    /** Formats a latency, such as {@code 0.84ms}, {@code 2.1ms} or {@code 1.2s}. */
    public static String micros(@Nullable Double us) {
        return us == null ? NONE : Phrases.cell(Phrases.latency(Math.round(us)));
    }

    /** Formats a number such as {@code 48,210}. */
    public static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Formats a number in at most four characters, such as {@code 9999} or {@code 48k}. */
    public static String compact(long number) {
        if (number < 10_000) {
            return Long.toString(number);
        }
        return number < 1_000_000 ? number / 1000 + "k" : number / 1_000_000 + "M";
    }
}
