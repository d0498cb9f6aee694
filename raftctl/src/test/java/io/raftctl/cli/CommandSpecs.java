package io.raftctl.cli;

import io.raftctl.cluster.WaitCondition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Provides picocli's model of the raftctl commands. Tests use the model to generate manual pages
 * and to check command lines.
 */
public final class CommandSpecs {
    private CommandSpecs() {}

    /** Returns the root command with all subcommands registered. */
    public static CommandSpec all() {
        return line().getCommandSpec();
    }

    /** Returns the verbs that may change something, by their words, such as {@code kv put}. */
    public static Map<String, CommandSpec> changing() {
        Map<String, CommandSpec> verbs = runnable();
        verbs.values().removeIf(spec -> !effect(spec).changes());
        return verbs;
    }

    /** Returns all verbs that can be run, by their words. */
    public static Map<String, CommandSpec> runnable() {
        Map<String, CommandSpec> verbs = new TreeMap<>();
        addRunnable(all(), verbs);
        return verbs;
    }

    public static Effect effect(CommandSpec spec) {
        return Verb.of(spec).effect();
    }

    private static void addRunnable(CommandSpec spec, Map<String, CommandSpec> verbs) {
        if (effect(spec) != Effect.NONE) {
            verbs.put(spec.qualifiedName().substring("raftctl ".length()), spec);
        }
        spec.subcommands().values().forEach(below -> addRunnable(below.getCommandSpec(), verbs));
    }

    /** Returns whether a verb works only on files or on a playground, not on the user's cluster. */
    public static boolean isLocal(String verb) {
        return verb.matches("(playground|drill|tls|context|recover|completion|version|help)( .*)?"
                + "|log (repair|rebuild)|bench W[789]");
    }

    private static CommandLine line() {
        return Cli.RUNNER.parser(new Cli().globals(), List.of());
    }

    /** Parses a command line without running it. Throws if it is invalid or lacks a subcommand. */
    public static void parse(List<String> words) {
        ParseResult line = line().parseArgs(words.toArray(String[]::new));
        while (line.hasSubcommand()) {
            line = line.subcommand();
        }
        if (line.commandSpec().userObject() instanceof VerbGroup) {
            throw new IllegalArgumentException("a command is missing after " + words);
        }
    }

    /** Returns the conditions that {@code raftctl wait} accepts, such as {@code voter=ID}. */
    public static List<String> conditions() {
        return WaitCondition.FORMS;
    }
}
