package io.raftctl.cli;

import io.raftctl.output.OutputFormat;
import io.raftd.units.Quantities;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses option values: output formats, colour modes, durations and cluster ids. An invalid value
 * causes a {@link TypeConversionException} with a message for the user.
 */
final class OptionValues {
    private static final Pattern CLUSTER =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private OptionValues() {}

    static OutputFormat format(String text) {
        return oneOf(OutputFormat.values(), text);
    }

    static Globals.Color color(String text) {
        return oneOf(Globals.Color.values(), text);
    }

    static Duration duration(String text) {
        try {
            return Quantities.positiveDuration(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    static UUID cluster(String text) {
        String id = text.strip();
        if (!CLUSTER.matcher(id).matches()) {
            throw new TypeConversionException("'" + text + "' is no cluster's id, such as"
                    + " 9c41e7d2-5f0a-4b7e-8a36-0d6f1c2b3a49; the first line of raftctl status"
                    + " has it");
        }
        return UUID.fromString(id);
    }

    private static <E extends Enum<E>> E oneOf(E[] values, String text) {
        StringBuilder names = new StringBuilder();
        for (E value : values) {
            String name = value.name().toLowerCase(Locale.ROOT);
            if (name.equals(text)) {
                return value;
            }
            names.append(names.isEmpty() ? "" : ", ").append(name);
        }
        throw new TypeConversionException("'" + text + "' is none of " + names);
    }
}
