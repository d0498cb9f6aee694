package io.raftctl.cli;

import io.raftd.text.NameColumn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Lays out the help of a command for a terminal of 80 columns. */
public final class HelpText {
    private static final int WIDTH = 80;
    private static final String GLOBAL_OPTIONS = "Global options:";

    private final StringBuilder text = new StringBuilder();
    private final CommandSpec spec;

    private HelpText(CommandSpec spec) {
        this.spec = spec;
    }

    /** Returns what {@code --help} prints, which lists all options of the command. */
    static String of(CommandSpec spec) {
        return of(spec, true);
    }

    /** Returns the same, but for raftctl itself without the options, so that it fits a screen. */
    static String brief(CommandSpec spec) {
        return of(spec, false);
    }

    private static String of(CommandSpec spec, boolean globalOptions) {
        HelpText help = new HelpText(spec);
        help.wrap("Usage: ", synopsis(spec));
        if (spec.parent() == null) {
            help.overview(globalOptions);
        } else {
            help.verb();
        }
        return help.text.toString();
    }

    static String ofOptions(CommandSpec root) {
        HelpText help = new HelpText(root);
        help.options(GLOBAL_OPTIONS, root.options());
        return help.text.toString().stripLeading();
    }

    /** Returns the {@link #usage} line with the placeholder {@code [OPTIONS]} added. */
    public static String synopsis(CommandSpec spec) {
        return usage(spec, List.of("[OPTIONS]"));
    }

    /** Returns the command with its arguments and required options: {@code raftctl kv get KEY}. */
    public static String usage(CommandSpec spec) {
        return usage(spec, List.of());
    }

    private static String usage(CommandSpec spec, List<String> otherOptions) {
        List<String> words = new ArrayList<>(List.of(spec.qualifiedName()));
        if (spec.userObject() instanceof VerbGroup group) {
            words.add(
                    group.effect() != Effect.NONE || group.usual() != null
                            ? "[COMMAND]"
                            : "COMMAND");
        }
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            boolean needsDots =
                    argument.isMultiValue() && !argument.paramLabel().endsWith("...");
            String label = argument.paramLabel() + (needsDots ? "..." : "");
            words.add(argument.arity().min() == 0 ? "[" + label + "]" : label);
        }
        for (OptionSpec option : spec.options()) {
            if (option.required() && option.group() == null) {
                words.add(usage(option));
            }
        }
        words.addAll(otherOptions);
        if (words.remove("CMD...")) {
            words.add("-- CMD...");
        } else if (words.remove("[CMD...]")) {
            words.add("[-- CMD...]");
        }
        return String.join(" ", words);
    }

    /** Returns an option with the placeholder for its value, such as {@code --limit N}. */
    static String usage(OptionSpec option) {
        return option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }

    /** Returns the first line of the description, without a full stop. */
    public static String summary(CommandSpec spec) {
        return spec.usageMessage().description()[0].replaceFirst("[.]$", "");
    }

    /**
     * Returns the rest of the description. A sentence that spans several lines becomes one line.
     */
    public static List<String> details(CommandSpec spec) {
        List<String> lines = new ArrayList<>();
        String[] description = spec.usageMessage().description();
        boolean midSentence = false;
        for (int i = 1; i < description.length; i++) {
            String line = description[i];
            boolean prose = !line.isEmpty() && !line.startsWith(" ");
            if (midSentence && prose) {
                line = lines.removeLast() + " " + line;
            }
            if (!line.isEmpty() || !lines.isEmpty()) {
                lines.add(line);
            }
            midSentence = prose && !line.endsWith(".");
        }
        return lines;
    }

    /** Returns the visible options of a verb, except those that every verb has. */
    public static Stream<OptionSpec> ownOptions(CommandSpec spec) {
        Set<String> global = spec.root().optionsMap().keySet();
        return spec.options().stream()
                .filter(option -> !option.hidden())
                .filter(option -> !option.inherited() || !global.contains(option.longestName()));
    }

    /** Returns the example command lines. */
    public static List<String> examples(CommandSpec spec) {
        return List.of(spec.usageMessage().footer());
    }

    /** Lists the verbs under the first heading with their summaries, and only names the others. */
    private void overview(boolean globalOptions) {
        VerbGroup root = (VerbGroup) spec.userObject();
        Map<String, List<String>> sections = new LinkedHashMap<>();
        root.headings().forEach((name, heading) -> {
            if (!spec(root, name).usageMessage().hidden()) {
                sections.computeIfAbsent(heading, h -> new ArrayList<>()).add(name);
            }
        });
        List<String> daily = sections.remove(sections.keySet().iterator().next());
        int width = longest(sections.keySet()) + 2;
        text.append('\n');
        for (String name : Objects.requireNonNull(daily)) {
            row(name, width - 2, summary(spec(root, name)));
        }
        text.append('\n');
        sections.forEach((heading, names) ->
                wrap(heading + " ".repeat(width - heading.length()), String.join(", ", names)));
        wrap(
                new NameColumn(width).pad("Run a node"),
                "on its host: raftd start, raftd stop, raftd --help");
        if (globalOptions) {
            options(GLOBAL_OPTIONS, spec.options());
        }
        paragraph(List.of(
                "More: raftctl help COMMAND, help options, help exit-codes, help recovery"));
        wrap("Examples: ", String.join(", ", examples(spec)));
    }

    /**
     * Creates a new instance of a subcommand, because the parser may have registered only one of
     * them.
     */
    private static CommandSpec spec(VerbGroup group, String name) {
        return Objects.requireNonNull(group.create(name)).toSpec();
    }

    private void verb() {
        paragraph(List.of(summary(spec)));
        paragraph(details(spec));
        verbs();
        Map<String, String> arguments = new LinkedHashMap<>();
        spec.positionalParameters().forEach(each -> arguments.put(each.paramLabel(), about(each)));
        table("Arguments:", arguments);
        for (ArgGroupSpec group : spec.argGroups()) {
            options(group.heading(), group.options());
        }
        options(
                "Options:",
                ownOptions(spec).filter(option -> option.group() == null).toList());
        paragraph(List.of("For the global options, see raftctl help options."));
        paragraph(List.of("Examples:"));
        examples(spec).forEach(example -> text.append("  ").append(example).append('\n'));
    }

    private void verbs() {
        if (spec.userObject() instanceof VerbGroup group) {
            Map<String, String> rows = new LinkedHashMap<>();
            for (String name : group.names()) {
                CommandSpec verb = spec(group, name);
                if (!verb.usageMessage().hidden()) {
                    rows.put(name, summary(verb));
                }
            }
            table("Commands:", rows);
        }
    }

    private void options(String heading, List<OptionSpec> options) {
        boolean anyShort =
                options.stream().anyMatch(option -> option.shortestName().length() == 2);
        Map<String, String> rows = new LinkedHashMap<>();
        for (OptionSpec option : options) {
            String names = String.join(", ", option.names());
            String indent = anyShort && names.startsWith("--") ? "    " : "";
            String value = option.arity().max() == 0 ? "" : "=" + option.paramLabel();
            rows.put(indent + names + value, about(option));
        }
        table(heading, rows);
    }

    private static String about(ArgSpec arg) {
        return String.join(" ", arg.description());
    }

    private void table(String heading, Map<String, String> rows) {
        if (!rows.isEmpty()) {
            paragraph(List.of(heading));
            int width = longest(rows.keySet()) + 2;
            rows.forEach((term, meaning) -> row(term, width, meaning));
        }
    }

    private static int longest(Collection<String> terms) {
        return terms.stream().mapToInt(String::length).max().orElse(0);
    }

    private void row(String term, int width, String meaning) {
        wrap("  " + term + " ".repeat(width - term.length()), meaning);
    }

    private void paragraph(List<String> lines) {
        if (!lines.isEmpty()) {
            text.append('\n');
            lines.forEach(line -> wrap("", line));
        }
    }

    /**
     * Appends {@code start} and then {@code words}, wrapped to the terminal's width. Continuation
     * lines are indented by the length of {@code start}.
     */
    private void wrap(String start, String words) {
        int space = WIDTH - start.length();
        int end = words.length() <= space ? -1 : words.lastIndexOf(' ', space);
        text.append(start).append(end < 0 ? words : words.substring(0, end)).append('\n');
        if (end >= 0) {
            wrap(" ".repeat(start.length()), words.substring(end + 1));
        }
    }
}
