package io.raftd.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The result of a request or command. Each constant has a number in the wire protocol and an exit
 * code for scripts. Neither value may ever change.
 */
public enum ErrorCode {
    OK(0, 0, "done"),
    FAILED(1, 1, "the command failed", "nothing changed"),
    USAGE(2, 2, "invalid option or value, or missing confirmation"),
    UNREACHABLE(3, 3, "no node answered in time", "nothing changed"),
    NO_LEADER(4, 4, "no leader", "the request was not accepted"),
    NO_QUORUM(5, 4, "no quorum", "the request was not accepted"),
    NOT_LEADER(6, 4, "the node is not the leader", "the request was not accepted"),
    DEGRADED(7, 5, "the check found that the cluster is degraded"),
    WAIT_TIMED_OUT(8, 5, "the condition was not met in time"),
    REFUSED(9, 6, "refused by a safety check"),
    NOT_FOUND(10, 7, "the key, node or file does not exist"),
    COMPARE_FAILED(11, 7, "the comparison failed", "nothing changed"),
    DENIED(12, 8, "access was denied"),
    CORRUPT(13, 9, "damaged data found"),
    DIVERGED(14, 9, "nodes have conflicting committed data"),
    UNKNOWN_OUTCOME(15, 10, "the request may have taken effect, or still may"),
    PARTLY_DONE(16, 11, "partly done", "run the command again to continue"),
    BUSY(17, 1, "too many requests in progress", "nothing changed"),
    NO_SPACE(18, 1, "no disk space for new entries", "nothing changed"),
    SESSION_EXPIRED(19, 1, "the session expired", "this attempt changed nothing"),
    TOO_LARGE(20, 2, "a size limit was exceeded", "nothing changed"),
    INVALID(21, 2, "invalid request", "nothing changed"),
    INTERRUPTED(22, 130, "interrupted"),
    MISMATCH(23, 6, "wrong cluster, node or version"),
    REMOVED(24, 6, "the node was removed from the cluster"),
    STATE_FULL(25, 1, "the key-value store is full", "nothing changed");

    private static final ErrorCode[] CODES = values();

    private final int number;
    private final int exit;
    private final String cause;
    private final String meaning;

    ErrorCode(int number, int exit, String cause) {
        this(number, exit, cause, "");
    }

    ErrorCode(int number, int exit, String cause, String effect) {
        this.number = number;
        this.exit = exit;
        this.cause = cause;
        this.meaning = effect.isEmpty() ? cause : cause + "; " + effect;
    }

    /** Returns the number on the wire. */
    public int number() {
        return number;
    }

    /** Returns the exit code of a command with this result. */
    public int exit() {
        return exit;
    }

    /** Returns {@link #meaning} without what it says about the effect of the request. */
    public String cause() {
        return cause;
    }

    /** Returns a one-line description for users. */
    public String meaning() {
        return meaning;
    }

    /** Returns the code with this wire number, or null if the number is unknown to this release. */
    public static @Nullable ErrorCode of(int number) {
        return number >= 0 && number < CODES.length ? CODES[number] : null;
    }
}
