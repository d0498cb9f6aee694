package io.raftd.units;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.YEARS;

import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses points in time. The parser accepts every form that raftctl prints, and also these forms:
 *
 * <ul>
 *   <li>a date, a time of day, or both: {@code 2027-03-13}, {@code 10:00}, {@code yesterday 10:00},
 *       {@code 2027-03-13T10:00:00+0100}
 *   <li>an age: {@code now}, {@code 1h30m}, {@code -5m}, {@code 5m ago}
 *   <li>seconds or milliseconds since the epoch
 * </ul>
 *
 * <p>By default, the time zone is UTC, the year is the current year, the date is today, and the
 * time of day is midnight.
 */
public final class Times {
    private static final Pattern CALENDAR =
            Pattern.compile("(?<date>TODAY|YESTERDAY|(?:\\d{4}-)?\\d\\d-\\d\\d)?"
                    + "(?:(?:^|[T ])(?<clock>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{0,9})?)?)"
                    + " ?(?<offset>[-+]\\d\\d(?::?\\d\\d){0,2})?)?"
                    + "(?<utc> ?(?:Z|UTC|GMT))?");

    private static final int LEAP_CYCLE = 4;

    private Times() {}

    /** Returns the time that the text means at {@code now}, or throws InvalidInputException. */
    public static Instant parse(String text, Instant now) {
        String time = normalize(text);
        if (time.matches("\\d{1,4}") && !time.equals("0")) {
            throw new InvalidInputException("'" + text + "' has no unit", time + "m");
        }
        try {
            return parseNormalized(time, now);
        } catch (DateTimeException | InvalidInputException e) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid time",
                    "use a duration such as 24h, or a timestamp such as " + now.truncatedTo(DAYS));
        }
    }

    /**
     * Parses the start of a time range. If the text omits the day or the year, returns the latest
     * matching time that is not in the future.
     */
    public static Instant parseStart(String text, Instant now) {
        Instant time = occurrences(text, now).floor(now);
        return time != null ? time : parse(text, now);
    }

    /**
     * Parses the end of a time range. If the text omits the day or the year, returns the first
     * matching time at or after the range's start. That rule applies only if {@code start} is a
     * date or a time of day.
     */
    public static Instant parseEnd(String text, String start, Instant now) {
        Instant from = parseStart(start, now);
        Instant time = CALENDAR.matcher(normalize(start)).matches()
                ? occurrences(text, from).ceiling(from)
                : null;
        return time != null ? time : parse(text, now);
    }

    /**
     * Returns the text with this offset added, or null if the text has a zone already or is no date
     * or time of day.
     */
    public static @Nullable String withOffset(String text, ZoneOffset offset) {
        Matcher parts = CALENDAR.matcher(normalize(text));
        if (!parts.matches() || parts.group("offset") != null || parts.group("utc") != null) {
            return null;
        }
        return TypedText.strip(text) + (parts.group("clock") == null ? "T00:00" : "") + offset;
    }

    /**
     * Returns the times around {@code near} that match a text without a day or without a year. For
     * any other text, the set is empty.
     */
    private static NavigableSet<Instant> occurrences(String text, Instant near) {
        NavigableSet<Instant> times = new TreeSet<>();
        String time = normalize(text);
        boolean daily = time.matches("T?\\d\\d?:.*");
        if (daily || time.matches("\\d\\d-.*")) {
            for (int shift = -LEAP_CYCLE; shift <= LEAP_CYCLE; shift++) {
                Instant base = near.atOffset(ZoneOffset.UTC)
                        .plus(shift, daily ? DAYS : YEARS)
                        .toInstant();
                try {
                    times.add(parse(text, base));
                } catch (InvalidInputException ignored) {
                    // February 29 does not occur in every year.
                }
            }
        }
        return times;
    }

    private static String normalize(String text) {
        return TypedText.strip(text).replaceAll("\\h+", " ").toUpperCase(Locale.ROOT);
    }

    private static Instant parseNormalized(String time, Instant now) {
        if (time.equals("NOW")) {
            return now;
        }
        if (time.matches("0|\\d{9,10}|@\\d{1,10}")) {
            return Instant.ofEpochSecond(Long.parseLong(time.replace("@", "")));
        }
        if (time.matches("\\d{13}")) {
            return Instant.ofEpochMilli(Long.parseLong(time));
        }
        Matcher parts = CALENDAR.matcher(time);
        if (parts.matches() && (parts.group("date") != null || parts.group("clock") != null)) {
            String offset = parts.group("offset");
            ZoneOffset zone = offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset);
            return date(parts.group("date"), LocalDate.ofInstant(now, zone))
                    .atTime(clock(parts.group("clock")))
                    .toInstant(zone);
        }
        return now.minus(Quantities.duration(time.replaceFirst("^-| AGO$", "")));
    }

    private static LocalDate date(@Nullable String date, LocalDate today) {
        if (date == null || date.equals("TODAY")) {
            return today;
        }
        if (date.equals("YESTERDAY")) {
            return today.minusDays(1);
        }
        return LocalDate.parse(date.indexOf('-') == 2 ? today.getYear() + "-" + date : date);
    }

    private static LocalTime clock(@Nullable String clock) {
        return clock == null
                ? LocalTime.MIDNIGHT
                : LocalTime.parse((clock.indexOf(':') == 1 ? "0" : "") + clock.replace(',', '.'));
    }
}
