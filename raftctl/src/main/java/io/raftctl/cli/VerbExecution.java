package io.raftctl.cli;

import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.TextStyle;
import io.raftd.files.ProgramFiles;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/**
 * Parses one command line and runs the verb (subcommand) that it names, or prints that verb's help.
 * Rejects a few lines that picocli would silently misread.
 */
final class VerbExecution {
    /** The line is valid, but ends at a group of verbs. */
    static final class MissingVerb extends ParameterException {
        MissingVerb(CommandLine group) {
            super(group, "a command is missing");
        }
    }

    private final Globals globals;
    private final CommandLine parser;
    private final List<String> args;

    VerbExecution(Globals globals, CommandLine parser, List<String> args) {
        this.globals = globals;
        this.parser = parser;
        this.args = args;
    }

    /**
     * Runs the verb, reports its errors, and returns its exit code.
     *
     * @throws ParameterException if the line is invalid; the verb has then done nothing
     */
    int run() {
        ParseResult parsed = parse();
        CommandLine verb = innermost(parsed);
        try {
            if (asksForHelp(parsed)) {
                return printHelp(verb.getCommandSpec());
            }
            OptionSpec misplaced = optionOfParent(parsed);
            if (misplaced != null) {
                throw UsageErrors.optionBeforeVerb(misplaced.longestName(), verb.getCommandSpec());
            }
            Verb chosen = Verb.of(verb.getCommandSpec());
            prepare(chosen);
            if (chosen.effect() != Effect.NONE) {
                return chosen.execute();
            }
            if (args.isEmpty()) {
                printHelp(verb.getCommandSpec());
                return ErrorCode.USAGE.exit();
            }
            throw new MissingVerb(verb);
        } catch (ParameterException e) {
            throw e;
        } catch (Exception e) {
            return new ErrorReporter(globals).report(verb.getCommandSpec(), e);
        } catch (OutOfMemoryError e) {
            return new ErrorReporter(globals).report(verb.getCommandSpec(), outOfMemory());
        } finally {
            globals.invocation().ifInterrupted(null);
        }
    }

    /**
     * Returns whether {@link #run} would get as far as the verb or its help.
     *
     * @throws ParameterException if {@link #run} would
     */
    boolean isValid() {
        ParseResult parsed = parse();
        if (asksForHelp(parsed)) {
            checkWordsOfHelp();
            return true;
        }
        if (Verb.of(innermost(parsed).getCommandSpec()).effect() == Effect.NONE) {
            throw new MissingVerb(innermost(parsed));
        }
        return optionOfParent(parsed) == null;
    }

    private static CommandLine innermost(ParseResult parsed) {
        List<CommandLine> path = parsed.asCommandLineList();
        return path.getLast();
    }

    private static boolean asksForHelp(ParseResult parsed) {
        for (CommandLine each : parsed.asCommandLineList()) {
            if (each.isUsageHelpRequested()) {
                return true;
            }
        }
        return false;
    }

    private void prepare(Verb verb) {
        for (String word : args) {
            // The JVM has replaced the bytes that it could not decode. The shell's lines are exact.
            if (word.indexOf('\ufffd') >= 0 && !globals.invocation().isNested()) {
                String next = verb.userCommand().contains(word)
                        ? "put the command in a script, and run the script instead"
                        : "pass a binary value with --file FILE, or on stdin with -";
                throw Failure.usage("an argument is not valid UTF-8, or contains U+FFFD")
                        .withNext(next);
            }
        }
        if (verb.waitsLong()) {
            ProgramFiles.openFiles();
        }
    }

    private Failure outOfMemory() {
        long heap = Runtime.getRuntime().maxMemory();
        return new Failure(
                        globals.invocation().hasChanged()
                                ? ErrorCode.PARTLY_DONE
                                : ErrorCode.FAILED,
                        "out of memory: raftctl's heap is limited to " + Phrases.size(heap))
                .withNext("check the input, or raise the heap: RAFTCTL_JAVA_OPTS=-Xmx"
                        + 4 * (heap >> 20) + "m");
    }

    private ParseResult parse() {
        boolean dashAfterEquals = false;
        boolean longWithOneDash = false;
        for (String arg : args) {
            dashAfterEquals |= arg.startsWith("--") && arg.contains("=-");
            longWithOneDash |= arg.length() > 2
                    && parser.getCommandSpec().optionsMap().containsKey("-" + arg.split("=", 2)[0]);
        }
        // Picocli can misread two kinds of command line, so such lines are checked again after
        // parsing. First, the setting below lets a value look like an option, as in "--expect=-q".
        // That setting also allows "--expect -q", where the user probably forgot the value. Second,
        // picocli reads a long option with one dash as short options: "-yes" becomes "-y -e s".
        parser.setAllowOptionsAsOptionParameters(dashAfterEquals);
        ParseResult parsed = parser.parseArgs(args.toArray(new String[0]));
        if (dashAfterEquals || longWithOneDash) {
            TypedLine line = new TypedLine(parser.getCommandSpec(), args);
            if (line.optionWithoutValue() != null || line.unknownOption() != null) {
                throw new ParameterException(parser, "an option could not be parsed");
            }
        }
        return parsed;
    }

    private void checkWordsOfHelp() {
        // Look for unknown words here, because picocli ignores them once it has seen "-h". Picocli
        // even reads an unknown option such as "-http-addr" as "-h" followed by more letters.
        TypedLine line = new TypedLine(parser.getCommandSpec(), args);
        boolean asked = args.isEmpty() || args.contains("--help") || args.contains("-h");
        if (line.unknownVerb() != null || !asked) {
            throw new ParameterException(parser, "a word is unknown");
        }
    }

    private int printHelp(CommandSpec verb) {
        checkWordsOfHelp();
        // The help must work even if RAFTCTL_OUTPUT is invalid.
        Output output = new Output(
                globals.console().out(), OutputFormat.TABLE, new TextStyle(false, true, false));
        output.write(args.isEmpty() ? HelpText.brief(verb) : HelpText.of(verb));
        output.flush();
        return 0;
    }

    /**
     * Returns an option that belongs only to a parent command of the verb, or null. The verb would
     * silently ignore such an option.
     */
    private static @Nullable OptionSpec optionOfParent(ParseResult parsed) {
        for (ParseResult parent = parsed; parent.hasSubcommand(); parent = parent.subcommand()) {
            for (OptionSpec option : parent.matchedOptions()) {
                if (option.scopeType() == ScopeType.LOCAL) {
                    return option;
                }
            }
        }
        return null;
    }
}
