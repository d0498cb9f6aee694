package io.raftctl.cli;

import io.raftctl.cli.output.OutputFormat;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.units.Quantities;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Parses the values of options. An invalid value causes an {@link InvalidInputException}, which
 * raftctl prints together with the option's name.
 */
public final class OptionValues {
    private OptionValues() {}

    /** Parses a size such as {@code 512} or {@code 64KiB}, and returns the number of bytes. */
    public static long size(String text) {
        return Quantities.bytes(text);
    }

    static OutputFormat format(String text) {
        if (text.equalsIgnoreCase("yaml")) {
            throw new InvalidInputException(
                    "'" + text + "' is not a supported format (table, wide, json or jsonl)",
                    "--output json (YAML parsers can read it)");
        }
        return oneOf(OutputFormat.values(), text);
    }

    static Globals.Color color(String text) {
        return oneOf(Globals.Color.values(), text);
    }

    static Duration duration(String text) {
        return Quantities.positiveDuration(text);
    }

    static int smallInteger(String text) {
        long number = Quantities.integer(text);
        if (number != (int) number) {
            throw new InvalidInputException(
                    "'" + text + "' is out of range", "use a number with fewer digits");
        }
        return (int) number;
    }

    static UUID cluster(String text) {
        String id = text.strip();
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid cluster id (36 characters)",
                    "copy the id from: raftctl status -o json");
        }
        return UUID.fromString(id);
    }

    /** Returns the value that has this name, in any letter case. */
    static <T> T oneOf(T[] values, String text) {
        List<String> names = new ArrayList<>();
        for (T value : values) {
            String name = value.toString().toLowerCase(Locale.ROOT);
            if (name.equalsIgnoreCase(text.strip())) {
                return value;
            }
            names.add(name);
        }
        String closest = Spelling.closest(text, names);
        throw new InvalidInputException(
                "'" + text + "' is not " + Phrases.or(names),
                closest != null ? closest : "use one of these values");
    }
}
