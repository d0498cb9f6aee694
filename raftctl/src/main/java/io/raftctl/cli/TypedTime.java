package io.raftctl.cli;

import io.raftctl.cli.output.Text;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.units.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The value of an option that names a moment in the past, such as {@code --since 15m}. */
public final class TypedTime {
    private final String option;
    private final String text;
    private final BiFunction<String, Instant, Instant> parser;

    /** Throws InvalidInputException if the text is no time. */
    public TypedTime(String option, String text) {
        this(option, text, Times::parseStart);
    }

    private TypedTime(String option, String text, BiFunction<String, Instant, Instant> parser) {
        this.option = option;
        this.text = text;
        this.parser = parser;
        timeMs(System.currentTimeMillis());
    }

    /** Returns the end of a range, which may take its day from the {@code start}. */
    public static TypedTime end(String option, String text, @Nullable TypedTime start) {
        return new TypedTime(
                option,
                text,
                start == null ? Times::parse : (end, now) -> Times.parseEnd(end, start.text, now));
    }

    /** Returns the moment that the text means when it is {@code nowMs}. */
    public long timeMs(long nowMs) {
        try {
            return parser.apply(text, Instant.ofEpochMilli(nowMs)).toEpochMilli();
        } catch (InvalidInputException e) {
            throw e.at(option);
        }
    }

    /** Says which moment a date or a time of day is, and how long ago. */
    public void sayMoment(Globals globals, long nowMs) {
        if (!warnOfZone(globals, nowMs) && Times.withOffset(text, ZoneOffset.UTC) != null) {
            globals.say(moment(nowMs));
        }
    }

    /** Works like {@link #sayMoment}, but only if the local zone reads the text differently. */
    public boolean warnOfZone(Globals globals, long nowMs) {
        String advice = localAdvice(globals, nowMs);
        if (advice != null) {
            globals.say(moment(nowMs) + "; " + advice);
        }
        return advice != null;
    }

    private String moment(long nowMs) {
        long agoMs = nowMs - timeMs(nowMs);
        return this + " is " + Text.clock(nowMs - agoMs, nowMs) + ", "
                + Phrases.duration(Math.abs(agoMs)) + (agoMs < 0 ? " from now" : " ago");
    }

    /** Returns how to name the local time of this text, or null if that is the same moment. */
    public @Nullable String localAdvice(Globals globals, long nowMs) {
        String name = globals.console().environment().get("TZ");
        ZoneId zone = name != null && ZoneId.getAvailableZoneIds().contains(name)
                ? ZoneId.of(name)
                : ZoneId.systemDefault();
        ZoneOffset offset = zone.getRules().getOffset(Instant.ofEpochMilli(timeMs(nowMs)));
        String local = offset.equals(ZoneOffset.UTC) ? null : Times.withOffset(text, offset);
        return local == null ? null : "for your local time, use " + new TypedTime(option, local);
    }

    /** Returns the option as it was typed. */
    @Override
    public String toString() {
        return option + " '" + text + "'";
    }
}
