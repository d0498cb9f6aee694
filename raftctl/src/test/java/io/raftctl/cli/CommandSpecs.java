package io.raftctl.cli;

import io.raftctl.cluster.WaitCondition;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The commands as picocli has them, for what is generated from them. */
public final class CommandSpecs {
    private CommandSpecs() {}

    /** The root, with all verbs below it. */
    public static CommandSpec all() {
        return line().getCommandSpec();
    }

    private static CommandLine line() {
        return Cli.RUNNER.parser(new Cli().globals(), List.of());
    }

    /** Reads a command line, without the program's name, and runs nothing; fails if it is none. */
    public static void parse(List<String> words) {
        ParseResult line = line().parseArgs(words.toArray(String[]::new));
        while (line.hasSubcommand()) {
            line = line.subcommand();
        }
        if (line.commandSpec().userObject() instanceof VerbGroup) {
            throw new IllegalArgumentException("a verb is missing behind " + words);
        }
    }

    /** What {@code raftctl wait} takes, such as {@code voter=ID}. */
    public static List<String> conditions() {
        return WaitCondition.FORMS;
    }
}
