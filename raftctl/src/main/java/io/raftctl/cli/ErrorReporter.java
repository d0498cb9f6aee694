package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.output.OutputException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Prints the error of a failed command line to standard error, and returns the exit code.
 *
 * <p>Errors are suppressed for verbs (subcommands) that are hidden from the help. Those verbs are
 * called by shell completion scripts, which can continue without a result.
 */
record ErrorReporter(Globals globals) {
    /** Reports an exception that occurred while {@code verb} was parsed or run. */
    int report(CommandSpec verb, Exception e) {
        if (verb.usageMessage().hidden()) {
            return 0;
        }
        Failure failure = Thread.currentThread().isInterrupted()
                ? Objects.requireNonNullElse(
                        globals.invocation().interruption(), Failure.ofInterrupted(e))
                : Failure.of(e);
        if (globals.invocation().hasChanged()) {
            failure = afterChange(failure, e);
        }
        if (failure.code() == ErrorCode.USAGE && failure.next().isEmpty()) {
            failure = failure.withNext(verb.qualifiedName() + " --help");
        } else if (failure.next().contains(GeneralSteps.CHECK_ENDPOINTS)) {
            failure = withSourceOfEndpoints(failure);
        }
        Verb.of(verb).failed(failure);
        return report(failure);
    }

    /** Corrects a failure whose message or exit code would claim that nothing has changed. */
    private static Failure afterChange(Failure failure, Exception cause) {
        String message = String.valueOf(failure.getMessage());
        if (failure.code() == ErrorCode.FAILED && cause instanceof OutputException) {
            return new Failure(
                            ErrorCode.UNKNOWN_OUTCOME,
                            "the change was made, but its result could not be printed")
                    .withDetails(List.of(message))
                    .withNext("check the result; do not repeat the command");
        }
        return failure.correctEffect(Failure.Effect.EARLIER_STEPS);
    }

    /**
     * Rewrites the advice for unreachable nodes. The new advice says where the nodes' addresses
     * came from, for example from {@code --endpoints}.
     */
    private Failure withSourceOfEndpoints(Failure failure) {
        if (globals.connection().hasEndpoints()) {
            return failure.checking("the addresses in --endpoints");
        }
        ClusterContext source = globals.connection().endpointsSource();
        if (source != null) {
            return failure.checking("the addresses in " + source.source());
        }
        if (globals.connection().hasAddresses()
                || !failure.endsWith(GeneralSteps.CHECK_ENDPOINTS)) {
            return failure.checking("the addresses in RAFTCTL_ENDPOINTS");
        }
        return failure.withMessage("no node answers at the default addresses")
                .withNext(
                        Step.of("specify your nodes with -e HOST:PORT or RAFTCTL_ENDPOINTS"),
                        Step.note("or start a test cluster:").command("playground", "--detach"));
    }

    int report(Failure failure) {
        if (failure.code() != ErrorCode.OK) {
            Failure located = withConnectionOptions(afterEarlierLines(failure))
                    .at(globals.invocation().origin());
            Invocation.Listener listener = globals.invocation().listener();
            if (listener == null) {
                globals.console()
                        .err()
                        .println(globals.wantsJson() ? located.json() : located.text());
            } else {
                listener.failed(located);
            }
            globals.invocation().reported();
        }
        return failure.exit();
    }

    /** Corrects "nothing changed" if an earlier line of the same script has made a change. */
    private Failure afterEarlierLines(Failure failure) {
        return globals.invocation().hasScriptChanged()
                ? failure.correctEffect(Failure.Effect.EARLIER_LINES)
                : failure;
    }

    /** The commands of a usage error are examples or guesses, so they are only text. */
    private Failure withConnectionOptions(Failure failure) {
        return failure.code() == ErrorCode.USAGE
                ? failure.withNext(Steps.lines(failure.next()).toArray(String[]::new))
                : failure.withNext(SuggestedCommands.of(globals).address(failure.next()));
    }
}
