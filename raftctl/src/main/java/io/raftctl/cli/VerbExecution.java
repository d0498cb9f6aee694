package io.raftctl.cli;

import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;

/**
 * Runs the subcommand that a parsed command line names. Fails instead if the line has an option
 * that only a parent command accepts, because the subcommand would silently ignore that option.
 */
final class VerbExecution implements IExecutionStrategy {
    @Override
    public int execute(ParseResult parsed) {
        for (ParseResult parent = parsed; parent.hasSubcommand(); parent = parent.subcommand()) {
            for (OptionSpec option : parent.matchedOptions()) {
                if (option.scopeType() == ScopeType.LOCAL) {
                    throw new ParameterException(
                            parent.commandSpec().commandLine(),
                            "Option before the verb: '" + option.longestName() + "'");
                }
            }
        }
        return new RunLast().execute(parsed);
    }
}
