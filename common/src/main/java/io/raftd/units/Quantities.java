package io.raftd.units;

import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/**
 * Parses the durations, sizes and integers in options and configuration files. Letter case and
 * blanks around a unit do not matter. The parsers throw {@link InvalidInputException}.
 */
public final class Quantities {
    /** The documented units of time, with their values in milliseconds. */
    public static final Map<String, Long> TIMES =
            Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /** The documented units of size, with their values in bytes. */
    public static final Map<String, Long> SIZES =
            Map.of("", 1L, "B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);

    private static final long MAX_TIMEOUT_SECONDS = 999_999_999;
    private static final String SOME_DURATIONS = "500ms, 1.5s, 2m or 1h30m";
    private static final String SOME_SIZES = "64KiB, 64MiB or 1.5GiB";

    private Quantities() {}

    /** Parses a duration such as {@code 500ms}, {@code 1.5s}, {@code 1h30m} or {@code 2 days}. */
    public static Duration duration(String text) {
        String rest = normalize(text);
        if (rest.equals("0")) {
            return Duration.ZERO;
        }
        long ms = 0;
        long previousUnit = Long.MAX_VALUE;
        do {
            Term term = Term.first(rest);
            if (term.isNumber() && term.number.equals(normalize(text))) {
                String millis =
                        term.fits(1) && term.number.length() > 2 ? term.number + "ms or " : "";
                throw invalid(text, "has no unit", millis + term.number + "s");
            }
            long unit = timeUnit(term.unit);
            if (!term.fits(unit) || unit >= previousUnit) {
                throw invalid(text, "is not a duration", SOME_DURATIONS);
            }
            try {
                ms = Math.addExact(ms, term.times(unit));
            } catch (ArithmeticException | NumberFormatException e) {
                throw tooLong(text);
            }
            previousUnit = unit;
            rest = term.rest;
        } while (!rest.isEmpty());
        return Duration.ofMillis(ms);
    }

    /**
     * Parses a duration for use as a timeout. The duration must be above zero. It is limited to
     * 999,999,999 seconds, so that its nanoseconds fit in a long.
     */
    public static Duration positiveDuration(String text) {
        Duration duration = duration(text);
        if (duration.isZero()) {
            throw invalid(text, "is too short", "1ms or more");
        }
        if (duration.toMillis() > MAX_TIMEOUT_SECONDS * 1000) {
            throw tooLong(text);
        }
        return duration;
    }

    /**
     * Parses a size such as {@code 65536}, {@code 64KiB} or {@code 1.5 GB} into bytes. As in GNU
     * coreutils, {@code KiB} and {@code K} mean 1024 bytes, and {@code KB} means 1000 bytes.
     */
    public static long bytes(String text) {
        Term term = Term.first(normalize(text));
        long unit = sizeUnit(term.unit);
        if (!term.fits(unit) || !term.rest.isEmpty()) {
            throw invalid(text, "is not a size", SOME_SIZES);
        }
        try {
            return term.times(unit);
        } catch (ArithmeticException | NumberFormatException e) {
            throw invalid(text, "is too large", SOME_SIZES);
        }
    }

    /**
     * Parses a decimal integer such as {@code -7} or {@code 1_000}. {@code 1,000} and {@code 1.000}
     * are rejected, because each means 1 in some countries and 1000 in others.
     */
    public static long integer(String text) {
        String number = normalize(text);
        try {
            return Long.parseLong(number);
        } catch (NumberFormatException e) {
            if (number.matches("[-+]?\\d+")) {
                throw invalid(text, "is out of range", "an integer of at most 18 digits");
            }
            boolean grouped = number.matches("[-+]?[1-9]\\d{0,2}([,.' ]\\d{3}){1,5}");
            throw invalid(
                    text,
                    "is not an integer",
                    grouped ? number.replaceAll("[,.' ]", "") : "use digits only, such as 10");
        }
    }

    /**
     * Returns a fraction of a duration. This avoids {@link Duration#dividedBy(long)}, whose first
     * call takes about 30 ms to initialize {@code BigDecimal}.
     */
    public static Duration fraction(Duration whole, int numerator, int denominator) {
        return Duration.ofNanos(whole.toNanos() / denominator * numerator);
    }

    private static String normalize(String text) {
        return TypedText.strip(text).toLowerCase(Locale.ROOT).replace("_", "");
    }

    /** Returns the milliseconds of a unit, or 0 if the unit is unknown. */
    private static long timeUnit(String name) {
        String symbol = switch (name) {
            case "msec", "millisecond", "milliseconds" -> "ms";
            case "sec", "secs", "second", "seconds" -> "s";
            case "min", "mins", "minute", "minutes" -> "m";
            case "hr", "hrs", "hour", "hours" -> "h";
            case "day", "days" -> "d";
            default -> name;
        };
        return TIMES.getOrDefault(symbol, 0L);
    }

    /** Returns the bytes of a unit, or 0 if the unit is unknown. */
    private static long sizeUnit(String name) {
        return switch (name) {
            case "", "b", "byte", "bytes" -> 1;
            case "kib", "ki", "k" -> 1L << 10;
            case "mib", "mi", "m" -> 1L << 20;
            case "gib", "gi", "g" -> 1L << 30;
            case "tib", "ti", "t" -> 1L << 40;
            case "kb" -> 1_000;
            case "mb" -> 1_000_000;
            case "gb" -> 1_000_000_000;
            case "tb" -> 1_000_000_000_000L;
            default -> 0;
        };
    }

    private static InvalidInputException tooLong(String text) {
        return invalid(text, "is too long", MAX_TIMEOUT_SECONDS + "s or less");
    }

    private static InvalidInputException invalid(String text, String problem, String next) {
        return new InvalidInputException("'" + text + "' " + problem, next);
    }

    /**
     * A number, its unit, and the text after them. The text is scanned by hand, because a regular
     * expression would slow down the start of raftctl.
     */
    private record Term(String number, String unit, String rest) {
        static Term first(String text) {
            int at = 0;
            while (at < text.length()
                    && (Character.isDigit(text.charAt(at)) || text.charAt(at) == '.')) {
                at++;
            }
            int unitStart = TypedText.skipBlanks(text, at);
            int unitEnd = unitStart;
            while (unitEnd < text.length() && Character.isLetter(text.charAt(unitEnd))) {
                unitEnd++;
            }
            return new Term(
                    text.substring(0, at),
                    text.substring(unitStart, unitEnd),
                    text.substring(TypedText.skipBlanks(text, unitEnd)));
        }

        boolean isNumber() {
            return !number.isEmpty()
                    && !number.endsWith(".")
                    && number.indexOf('.') == number.lastIndexOf('.');
        }

        /**
         * Returns whether the number is valid for a unit of size {@code unitValue}. A
         * {@code unitValue} of 0 stands for an unknown unit, for which no number is valid. A
         * {@code unitValue} of 1 stands for bytes or milliseconds, which allow only whole numbers.
         */
        boolean fits(long unitValue) {
            return isNumber() && unitValue > (number.contains(".") ? 1 : 0);
        }

        long times(long unitValue) {
            return number.contains(".")
                    ? new BigDecimal(number)
                            .multiply(BigDecimal.valueOf(unitValue))
                            .setScale(0, RoundingMode.HALF_UP)
                            .longValueExact()
                    : Math.multiplyExact(Long.parseLong(number), unitValue);
        }
    }
}
