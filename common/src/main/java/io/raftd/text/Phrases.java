package io.raftd.text;

import java.util.Collection;

/**
 * Formats lists, counts, sizes and durations for use in sentences. The result does not depend on
 * the locale. {@link #cell} converts a size or a duration to its form in a table.
 */
public final class Phrases {
    private static final String[] SIZES = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

    private Phrases() {}

    /** Puts a name and a colon before a sentence, unless that would only repeat its first word. */
    public static String about(String name, String sentence) {
        boolean named = sentence.startsWith(name + " ") || sentence.startsWith(name + ":");
        return named ? sentence : name + ": " + sentence;
    }

    /** Returns a list such as "n1, n2 and n3". */
    public static String and(Collection<?> items) {
        return join(items, " and ");
    }

    /** Returns a list such as "n1, n2 or n3". */
    public static String or(Collection<?> items) {
        return join(items, " or ");
    }

    private static String join(Collection<?> items, String lastSeparator) {
        StringBuilder text = new StringBuilder();
        int left = items.size();
        for (Object item : items) {
            left--;
            text.append(item).append(left == 0 ? "" : left == 1 ? lastSeparator : ", ");
        }
        return text.toString();
    }

    /** Returns a count such as "1 key" or "2 keys". */
    public static String count(long number, String singular) {
        return count(number, singular, singular + "s");
    }

    /** Returns a count such as "1 entry" or "2 entries". */
    public static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }

    /** Returns a rounded size such as "1014 B", "1.1 KiB" or "64 MiB". */
    public static String size(long bytes) {
        int unit = sizeUnit(bytes);
        return scaled(bytes, unit) + " " + SIZES[unit];
    }

    /**
     * Returns a part of a total, such as "168 of 390 MiB" or "25 KiB of 2.2 GiB". The part has the
     * same number as in {@link #size}.
     */
    public static String sizeOf(long bytes, long total) {
        int unit = sizeUnit(total);
        return (bytes == 0 || sizeUnit(bytes) == unit ? scaled(bytes, unit) : size(bytes)) + " of "
                + size(total);
    }

    private static int sizeUnit(long bytes) {
        return bytes <= 0 ? 0 : (63 - Long.numberOfLeadingZeros(bytes)) / 10;
    }

    private static String scaled(long bytes, int unit) {
        return rounded((double) bytes / (1L << 10 * unit));
    }

    /** Returns a rounded duration such as "280 ms", "1.5 s", "60 s", "4m12s" or "3d4h". */
    public static String duration(long ms) {
        long s = ms / 1000;
        if (s < 120) {
            return s < 1 ? ms + " ms" : rounded(ms / 1e3) + " s";
        }
        if (s < 3600) {
            return twoUnits(s / 60, "m", s % 60, "s");
        }
        return s < 172_800
                ? twoUnits(s / 3600, "h", s / 60 % 60, "m")
                : twoUnits(s / 86_400, "d", s / 3600 % 24, "h");
    }

    private static String twoUnits(long large, String largeUnit, long small, String smallUnit) {
        return large + largeUnit + (small == 0 ? "" : small + smallUnit);
    }

    /** Returns a latency, given in microseconds, such as "0.25 ms", "4.0 ms" or "50 ms". */
    public static String latency(long us) {
        if (us < 995) {
            long hundredths = (us + 5) / 10;
            return "0." + hundredths / 10 + hundredths % 10 + " ms";
        }
        long tenths = (us + 50) / 100;
        return tenths < 100 ? tenths / 10 + "." + tenths % 10 + " ms" : duration((us + 500) / 1000);
    }

    /** Joins a number and its unit for a table cell: "64 MiB" becomes "64MiB". */
    public static String cell(String quantity) {
        return quantity.replace(" ", "");
    }

    /**
     * Rounds a value below 10 to one decimal, and any other value to an integer. Omits a trailing
     * ".0".
     */
    private static String rounded(double value) {
        long tenths = Math.round(value * 10);
        return tenths >= 100 || tenths % 10 == 0
                ? Long.toString(Math.round(value))
                : tenths / 10 + "." + tenths % 10;
    }
}
