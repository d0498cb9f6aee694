package io.raftctl.cli;

import io.raftctl.cluster.WaitCondition;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Gives tests picocli's model of raftctl, to generate manual pages and to check command lines. */
public final class CommandSpecs {
    private CommandSpecs() {}

    /** Returns the root command with all verbs registered. */
    public static CommandSpec all() {
        return line().getCommandSpec();
    }

    private static CommandLine line() {
        return Cli.RUNNER.parser(new Cli().globals(), List.of());
    }

    /**
     * Parses arguments without running them. Throws if they are invalid or name no runnable verb.
     */
    public static void parse(List<String> words) {
        ParseResult line = line().parseArgs(words.toArray(String[]::new));
        while (line.hasSubcommand()) {
            line = line.subcommand();
        }
        if (line.commandSpec().userObject() instanceof VerbGroup) {
            throw new IllegalArgumentException("a verb is missing after " + words);
        }
    }

    /** Returns the conditions that {@code raftctl wait} accepts, such as {@code voter=ID}. */
    public static List<String> conditions() {
        return WaitCondition.FORMS;
    }
}
