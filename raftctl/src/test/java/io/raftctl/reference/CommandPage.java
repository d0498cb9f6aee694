package io.raftctl.reference;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Converts picocli's model of a command into parts of a manual page. */
final class CommandPage {
    private CommandPage() {}

    /**
     * Returns the summary for the NAME section. This is the first line of the command's
     * description, starting in lower case and without the full stop.
     */
    static String summary(CommandSpec spec) {
        String text = spec.usageMessage().description()[0];
        return text.substring(0, 1).toLowerCase(Locale.ROOT)
                + text.substring(1).replaceFirst("[.]$", "");
    }

    /** Returns the help lines after "Examples:", without their indentation. */
    static List<String> examples(CommandSpec spec) {
        return Arrays.stream(spec.usageMessage().footer())
                .dropWhile(line -> !line.equals("Examples:"))
                .skip(1)
                .map(String::format)
                .map(line -> line.replaceFirst("^  ", ""))
                .toList();
    }

    static void arguments(Roff page, CommandSpec spec) {
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            page.item(Roff.placeholders(argument.paramLabel()), text(argument));
        }
    }

    static void options(Roff page, Stream<OptionSpec> options) {
        options.filter(option -> !option.hidden()).forEach(option -> {
            String names = Stream.of(option.names()).map(Roff::bold).collect(joining(", "));
            String value =
                    option.arity().max() == 0 ? "" : " " + Roff.placeholders(option.paramLabel());
            ArgGroupSpec group = option.group();
            String heading = group == null || group.heading() == null
                    ? ""
                    : String.format(group.heading()).strip() + " ";
            page.item(names + value, heading + text(option));
        });
    }

    /** Returns an argument's description. Picocli has already expanded its format specifiers. */
    private static String text(ArgSpec arg) {
        return String.join(" ", arg.description());
    }
}
