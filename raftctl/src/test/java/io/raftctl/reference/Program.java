package io.raftctl.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Describes a program's verbs (subcommands), options and arguments. Shell completion scripts are
 * generated from this description.
 *
 * @param section the section number of the program's manual page
 * @param conditions the conditions that {@code raftctl wait} accepts; empty for raftd
 */
record Program(String name, int section, Verb root, List<String> conditions) {
    /** Decides how a shell completes an option value or argument. {@code path} names the verb. */
    interface ValueRules {
        ValueCompletion values(String path, ArgSpec arg);
    }

    /**
     * A command and its subcommands.
     *
     * @param path the words after the program's name that select the command, such as {@code kv
     *     put}
     * @param summary one sentence, without its full stop
     */
    record Verb(
            String path,
            String summary,
            List<Flag> flags,
            List<Argument> arguments,
            List<Verb> verbs) {
        String name() {
            return path.substring(path.lastIndexOf(' ') + 1);
        }

        /** Returns this verb and all its descendants, parents first. */
        Stream<Verb> all() {
            return Stream.concat(Stream.of(this), verbs.stream().flatMap(Verb::all));
        }
    }

    /**
     * An option.
     *
     * @param label the placeholder for its value, or empty if it takes no value
     */
    record Flag(List<String> names, String label, ValueCompletion values, String summary) {
        boolean takesValue() {
            return !label.isEmpty();
        }
    }

    /** A positional argument. */
    record Argument(String label, boolean optional, boolean repeated, ValueCompletion values) {}

    static Program of(CommandSpec spec, int section, List<String> conditions, ValueRules rules) {
        return new Program(spec.name(), section, verb("", spec, rules), conditions);
    }

    /** Returns the options of the root command, which most verbs inherit. */
    List<Flag> globals() {
        return root.flags;
    }

    /** Returns the options that a verb adds or redefines. */
    List<Flag> own(Verb verb) {
        return verb.path.isEmpty()
                ? List.of()
                : verb.flags.stream().filter(flag -> !globals().contains(flag)).toList();
    }

    /** Returns whether the verb accepts all global options unchanged. */
    boolean hasGlobals(Verb verb) {
        return verb.flags.containsAll(globals());
    }

    /** Returns whether completion fetches some values from a running cluster. */
    boolean isLive() {
        return !conditions.isEmpty();
    }

    Stream<Verb> verbs() {
        return root.all();
    }

    /**
     * Returns the names of the {@code raftctl wait} conditions that have the form NAME=VALUE.
     *
     * @param withNodeId true for the conditions whose value is a node id, false for the rest
     */
    List<String> conditions(boolean withNodeId) {
        return conditions.stream()
                .filter(form -> form.contains("=") && form.endsWith("=ID") == withNodeId)
                .map(form -> form.substring(0, form.indexOf('=')))
                .toList();
    }

    /** Returns a copy in which {@code verb} replaces the top-level verb with the same path. */
    Program with(Verb verb) {
        List<Verb> verbs = root.verbs.stream()
                .map(old -> old.path.equals(verb.path) ? verb : old)
                .toList();
        return new Program(
                name,
                section,
                new Verb(root.path, root.summary, root.flags, root.arguments, verbs),
                conditions);
    }

    private static Verb verb(String path, CommandSpec spec, ValueRules rules) {
        List<Verb> verbs = new ArrayList<>();
        for (CommandLine line : spec.subcommands().values()) {
            CommandSpec below = line.getCommandSpec();
            if (!below.usageMessage().hidden()) {
                verbs.add(verb((path + " " + below.name()).strip(), below, rules));
            }
        }
        return new Verb(
                path,
                summary(spec.usageMessage().description()),
                spec.options().stream()
                        .filter(option -> !option.hidden())
                        .map(option -> flag(path, option, rules))
                        .toList(),
                spec.positionalParameters().stream()
                        .map(arg -> new Argument(
                                arg.paramLabel(),
                                arg.arity().min() == 0,
                                arg.arity().max() > 1,
                                rules.values(path, arg)))
                        .toList(),
                verbs);
    }

    private static Flag flag(String path, OptionSpec option, ValueRules rules) {
        List<String> names = List.of(option.names());
        String summary = summary(option.description());
        return option.arity().max() == 0
                ? new Flag(names, "", ValueCompletion.UNKNOWN, summary)
                : new Flag(names, option.paramLabel(), rules.values(path, option), summary);
    }

    /** Returns the first sentence, without a trailing remark in parentheses. */
    private static String summary(String[] description) {
        String text = description.length == 0 ? "" : description[0];
        return text.replaceFirst("(?s)[.] .*|[.]$", "").replaceFirst(" \\([^)]*\\)$", "");
    }
}
