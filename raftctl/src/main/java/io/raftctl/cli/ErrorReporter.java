package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;

import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Prints the error of a failed command line to standard error, and returns the exit code.
 *
 * <p>Errors are suppressed for verbs (subcommands) that are hidden from the help. Those verbs are
 * called by shell completion scripts, which can continue without a result.
 */
record ErrorReporter(Globals globals)
        implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception e, CommandLine verb, ParseResult parsed) {
        if (isHidden(verb)) {
            return 0;
        }
        return report(
                Thread.currentThread().isInterrupted() ? Failure.ofInterrupted(e) : Failure.of(e));
    }

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine verb = e.getCommandLine();
        if (isHidden(verb)) {
            return 0;
        }
        String help = verb.getCommandSpec().qualifiedName() + " --help";
        for (String word : verb.getUnmatchedArguments()) {
            if (word.startsWith("-")) {
                // Report this first, because an unknown option can make another argument appear to
                // be missing.
                return report(Failure.usage("Unknown option: '" + word + "'; see " + help));
            }
        }
        return report(Failure.usage(e.getMessage() + "; see " + help));
    }

    private static boolean isHidden(CommandLine verb) {
        return verb.getCommandSpec().usageMessage().hidden();
    }

    int report(Failure failure) {
        if (failure.code() != ErrorCode.OK) {
            Failure located = failure.at(globals.origin());
            globals.console().err().println(globals.wantsJson() ? located.json() : located.text());
            globals.reported();
        }
        return failure.code().exit();
    }
}
