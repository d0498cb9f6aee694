package io.raftd.units;

import java.time.Duration;
import java.util.Map;

/**
 * Parses the durations and sizes in options and configuration files: an integer followed by a unit.
 * The parsers throw {@link IllegalArgumentException} with a message for the user.
 */
public final class Quantities {
    /** The units of time, with their values in milliseconds. */
    public static final Map<String, Long> TIMES =
            Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L);

    /** The units of size, with their values in bytes. */
    public static final Map<String, Long> SIZES =
            Map.of("", 1L, "B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);

    private static final int MAX_DIGITS = 12;
    private static final int MAX_TIMEOUT_DIGITS = 9;
    private static final long MAX_TIMEOUT_SECONDS = 999_999_999;

    private Quantities() {}

    /** Parses a duration such as {@code 500ms}, {@code 2s}, {@code 1m} or {@code 1h}. */
    public static Duration duration(String text) {
        return Duration.ofMillis(
                parse(text, TIMES, MAX_DIGITS, "is not a duration such as 500ms, 2s or 1m"));
    }

    /**
     * Parses a duration for use as a timeout. The duration must be above zero. It is limited to
     * 999,999,999 seconds, so that its nanoseconds fit in a long.
     */
    public static Duration positiveDuration(String text) {
        long ms = parse(text, TIMES, MAX_TIMEOUT_DIGITS, "is no duration such as 500ms, 2s or 1m");
        if (ms == 0) {
            throw invalid(text, "is not more than 0");
        }
        if (ms > MAX_TIMEOUT_SECONDS * 1000) {
            throw invalid(text, "is more than " + MAX_TIMEOUT_SECONDS + "s");
        }
        return Duration.ofMillis(ms);
    }

    /** Parses a size such as {@code 65536}, {@code 64KiB} or {@code 1GiB} into bytes. */
    public static long bytes(String text) {
        return parse(text, SIZES, MAX_DIGITS, "is not a size such as 64KiB, 64MiB or 1GiB");
    }

    /**
     * Returns a fraction of a duration. This avoids {@link Duration#dividedBy(long)}, whose first
     * call takes about 30 ms to initialize {@code BigDecimal}.
     */
    public static Duration fraction(Duration whole, int numerator, int denominator) {
        return Duration.ofNanos(whole.toNanos() / denominator * numerator);
    }

    private static long parse(
            String text, Map<String, Long> units, int maxDigits, String syntaxError) {
        int digits = 0;
        while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
            digits++;
        }
        Long unit = units.get(text.substring(digits));
        if (unit == null || digits == 0 || digits > maxDigits) {
            throw invalid(text, syntaxError);
        }
        long number = Long.parseLong(text.substring(0, digits));
        if (number > Long.MAX_VALUE / unit) {
            throw invalid(text, "is too large");
        }
        return number * unit;
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException("'" + text + "' " + problem);
    }
}
