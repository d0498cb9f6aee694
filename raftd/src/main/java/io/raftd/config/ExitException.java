package io.raftd.config;

import io.raftd.node.port.StorageFailure;
import io.raftd.text.Advice;
import io.raftd.text.InvalidInputException;

import java.io.Serial;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

/**
 * Makes the process exit with a given code. The message tells the operator what went wrong and how
 * to fix it.
 */
public final class ExitException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final Advice advice;

    public ExitException(ExitCode code, String problem, String... next) {
        this(code, Advice.of(problem, next));
    }

    public ExitException(ExitCode code, Advice advice) {
        super(advice.toString());
        this.code = code;
        this.advice = advice;
    }

    public static ExitException usage(Advice advice) {
        return new ExitException(ExitCode.USAGE, advice);
    }

    public static ExitException usage(String problem, String... next) {
        return new ExitException(ExitCode.USAGE, problem, next);
    }

    static ExitException usage(InvalidInputException input) {
        return usage(String.valueOf(input.getMessage()), input.next());
    }

    /**
     * Converts a storage failure to an ExitException. The path of the data directory is added to
     * the message, and replaces the placeholder DIR in any suggested command.
     */
    public static ExitException of(StorageFailure failure, Path data) {
        Advice advice = StorageFailure.withPath(failure.advice(), data.toString());
        boolean namesPath = failure.kind() == StorageFailure.Kind.IN_USE;
        return new ExitException(
                ExitCode.of(failure), namesPath ? advice : advice.within("data directory " + data));
    }

    /** Returns the error for a node that the cluster has removed. */
    public static ExitException removed(DaemonConfig config) {
        return new ExitException(
                ExitCode.REMOVED,
                config.id() + " was removed from the cluster",
                "to add it again, empty " + config.data() + " and start the node with --join",
                "raftctl member add " + config.id() + " " + config.address(true));
    }

    /** Returns the lines to print on standard error. */
    public String text() {
        return "raftd: " + advice.text();
    }

    /**
     * Returns the cause of a task's failure as an unchecked exception. If the cause is an Error,
     * throws it instead.
     */
    public static RuntimeException unwrapped(ExecutionException e) {
        Throwable cause = e.getCause();
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException thrown ? thrown : new IllegalStateException(cause);
    }

    public Advice advice() {
        return advice;
    }

    public ExitCode code() {
        return code;
    }

    /** Returns the failure of a node that has stopped with data that was only in its memory. */
    public static ExitException incomplete(String loss) {
        return new ExitException(
                ExitCode.CORRUPT,
                "stopped with an incomplete data directory: " + loss,
                "before you stop another node, run: raftctl doctor");
    }
}
