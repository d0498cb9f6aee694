package io.raftctl.backup;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;

/**
 * The time limit of a {@code raftctl snapshot} command. The time is up when either of two timeouts
 * expires. The overall timeout limits the total time, and the stall timeout limits the time without
 * progress.
 */
public final class TransferDeadline {
    private static final Duration MAX_REQUEST = Duration.ofSeconds(5);

    /**
     * The lower bound for a request's timeout. A shorter timeout could expire while the answer is
     * in flight.
     */
    private static final Duration MIN_REQUEST = Duration.ofMillis(500);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Globals globals;
    private final Duration stallTimeout;
    private final Duration timeout;
    private final Deadline overall;
    private final String stallOption;
    private Deadline stall;

    /** Starts both timeouts now. */
    public TransferDeadline(Globals globals, Duration stallTimeout, Duration timeout) {
        this(globals, stallTimeout, "--stall-timeout", timeout);
    }

    public TransferDeadline(
            Globals globals, Duration stallTimeout, String stallOption, Duration timeout) {
        this.stallOption = stallOption;
        this.globals = globals;
        this.stallTimeout = stallTimeout;
        this.timeout = timeout;
        overall = Deadline.after(timeout);
        stall = Deadline.after(stallTimeout);
    }

    /** Records progress, which restarts the stall timeout. */
    public void recordProgress() {
        stall = Deadline.after(stallTimeout);
    }

    /** Returns whether the total time has a limit. */
    boolean isLimited() {
        return !timeout.equals(SnapshotTimeouts.NO_LIMIT);
    }

    /** Returns whether the overall timeout has expired. */
    boolean isOver() {
        return overall.isOver();
    }

    /** Returns the timeout for the next request. It may slightly exceed the time left. */
    Duration requestTimeout() {
        return left(MAX_REQUEST);
    }

    /** Like {@link #requestTimeout}, with another upper bound. */
    public Duration left(Duration most) {
        return overall.left(MIN_REQUEST, stall.left(MIN_REQUEST, most));
    }

    /** Pauses before a retry, or fails like {@link #check} if no time is left. */
    public void awaitRetry(Failure last) {
        check(last);
        globals.pause(RETRY_INTERVAL);
    }

    /**
     * Fails if the thread is interrupted or the time is up. A timeout error carries the code and
     * message of {@code last}, the most recent failure.
     */
    public void check(Failure last) {
        Failure.checkInterrupted();
        if (overall.isOver()) {
            throw expired(last, "timed out after ", timeout, "--timeout");
        }
        if (stall.isOver()) {
            throw expired(last, "no progress for ", stallTimeout, stallOption);
        }
    }

    private static Failure expired(Failure last, String problem, Duration limit, String option) {
        return last.withMessage(
                        problem + Phrases.duration(limit.toMillis()) + ": " + last.getMessage())
                .withNext(Step.run("doctor"), Step.note("or try again with a longer " + option));
    }
}
