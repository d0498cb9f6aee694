package io.raftctl.shell;

import io.raftctl.cli.ConnectionOptions;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Computes tab completions for {@code raftctl shell}. The names of verbs (subcommands) and options
 * come from picocli's model of the commands. Argument values come from {@link ValueSuggestions}.
 */
final class CommandCompleter {
    private static final List<Suggestion> HELP_TOPICS = List.of(
            new Suggestion("exit-codes", "Exit codes for scripts", true),
            new Suggestion("recovery", "Which command repairs which problem", true));

    private final Globals globals;
    private final LiveSuggestions live;
    private @Nullable CommandSpec root;

    CommandCompleter(Globals globals, LiveSuggestions live) {
        this.globals = globals;
        this.live = live;
    }

    /** The parser's state after the words that precede the cursor. */
    private static final class ParseState {
        CommandSpec spec;
        /** The number of positional parameters so far. */
        int position;
        /** The option that still needs its value, or null. */
        @Nullable
        OptionSpec option;

        boolean optionsEnded;
        final Set<OptionSpec> given = new HashSet<>();
        /** The connection options so far, each followed by its value. */
        final List<String> connection = new ArrayList<>();

        ParseState(CommandSpec spec) {
            this.spec = spec;
        }

        void consume(String word) {
            CommandLine verb = spec.subcommands().get(word);
            if (option != null) {
                keep(option, word);
                option = null;
            } else if (!optionsEnded && word.equals("--")) {
                optionsEnded = true;
            } else if (!optionsEnded && word.startsWith("-") && word.length() > 1) {
                consumeOption(word);
            } else if (!optionsEnded && position == 0 && verb != null) {
                spec = verb.getCommandSpec();
            } else {
                position++;
            }
        }

        private void consumeOption(String word) {
            int end = word.startsWith("--") ? (word + "=").indexOf('=') : 2;
            OptionSpec found = spec.findOption(word.substring(0, end));
            if (found == null) {
                return;
            }
            given.add(found);
            if (end < word.length()) {
                keep(found, word.substring(end).replaceFirst("^=", ""));
            } else if (found.arity().max() > 0) {
                option = found;
            }
        }

        private void keep(OptionSpec found, String value) {
            if (ConnectionOptions.NAMES.contains(found.longestName())) {
                connection.addAll(List.of(found.longestName(), value));
            }
        }
    }

    List<Suggestion> complete(List<String> before, String word) {
        ParseState state = new ParseState(root());
        before.forEach(state::consume);
        ValueSuggestions values = new ValueSuggestions(live, state.connection);
        if (state.option != null) {
            return values.of(state.option, state.spec, word);
        }
        if (!state.optionsEnded && word.startsWith("-")) {
            return options(state, values, word);
        }
        List<Suggestion> suggestions = new ArrayList<>();
        if (state.position == 0) {
            suggestions.addAll(verbs(state.spec, word));
        }
        if (state.spec.name().equals("help")) {
            suggestions.addAll(
                    topics(before.subList(before.indexOf("help") + 1, before.size()), word));
        }
        for (PositionalParamSpec parameter : state.spec.positionalParameters()) {
            if (parameter.index().contains(state.position)) {
                suggestions.addAll(values.of(parameter, state.spec, word));
            }
        }
        return suggestions;
    }

    /** Returns the model of all commands. It is slow to build, so it is cached. */
    synchronized CommandSpec root() {
        if (root == null) {
            root = globals.runner().parser(globals, List.of()).getCommandSpec();
        }
        return root;
    }

    private static List<Suggestion> options(
            ParseState state, ValueSuggestions values, String word) {
        int equals = word.indexOf('=');
        if (equals > 0) {
            OptionSpec option = state.spec.findOption(word.substring(0, equals));
            return option == null
                    ? List.of()
                    : values.of(option, state.spec, word.substring(equals + 1)).stream()
                            .map(value -> new Suggestion(
                                    word.substring(0, equals + 1) + value.text(),
                                    value.description(),
                                    value.whole()))
                            .toList();
        }
        List<Suggestion> suggestions = new ArrayList<>();
        for (OptionSpec option : state.spec.options()) {
            if (!option.hidden()
                    && option.longestName().startsWith(word)
                    && (option.isMultiValue() || !state.given.contains(option))) {
                suggestions.add(new Suggestion(option.longestName(), description(option), true));
            }
        }
        return suggestions;
    }

    private static String description(ArgSpec arg) {
        return summary(arg.description());
    }

    private static String summary(String[] description) {
        return description.length == 0 ? "" : Text.start(description[0].replaceFirst("\\.$", ""));
    }

    private static List<Suggestion> verbs(CommandSpec spec, String word) {
        List<Suggestion> suggestions = new ArrayList<>();
        spec.subcommands().forEach((name, verb) -> {
            CommandSpec below = verb.getCommandSpec();
            if (name.startsWith(word) && !below.usageMessage().hidden()) {
                suggestions.add(
                        new Suggestion(name, summary(below.usageMessage().description()), true));
            }
        });
        return suggestions;
    }

    /** Suggests the arguments of {@code help}. */
    private List<Suggestion> topics(List<String> before, String word) {
        CommandSpec spec = root();
        for (String name : before) {
            CommandLine verb = spec.subcommands().get(name);
            if (verb == null) {
                return List.of();
            }
            spec = verb.getCommandSpec();
        }
        List<Suggestion> suggestions = new ArrayList<>(verbs(spec, word));
        if (before.isEmpty()) {
            HELP_TOPICS.stream()
                    .filter(topic -> topic.text().startsWith(word))
                    .forEach(suggestions::add);
        }
        return suggestions;
    }
}
