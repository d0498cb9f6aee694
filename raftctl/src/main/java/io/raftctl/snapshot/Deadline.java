package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The time limit of a {@code raftctl snapshot} command. The time is up when either of two timeouts
 * expires. The overall timeout limits the total time, and the stall timeout limits the time without
 * progress.
 */
final class Deadline {
    private static final long MAX_REQUEST_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The lower bound for a request's timeout. A shorter timeout could expire while the answer is
     * in flight.
     */
    private static final long MIN_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Globals globals;
    private final Duration stallTimeout;
    private final Duration timeout;
    private final long deadline;
    private long progressAt = System.nanoTime();

    /** Starts both timeouts now. */
    Deadline(Globals globals, Duration stallTimeout, Duration timeout) {
        this.globals = globals;
        this.stallTimeout = stallTimeout;
        this.timeout = timeout;
        this.deadline = progressAt + timeout.toNanos();
    }

    /** Records progress, which restarts the stall timeout. */
    void recordProgress() {
        progressAt = System.nanoTime();
    }

    /** Returns the timeout for the next request. It may slightly exceed the time left. */
    Duration requestTimeout() {
        long now = System.nanoTime();
        long left = Math.min(deadline, progressAt + stallTimeout.toNanos()) - now;
        return Duration.ofNanos(Math.max(MIN_REQUEST_NANOS, Math.min(MAX_REQUEST_NANOS, left)));
    }

    /** Pauses before a retry, or fails like {@link #check} if no time is left. */
    void awaitRetry(Failure last) {
        check(last);
        globals.pause(RETRY_INTERVAL);
    }

    /**
     * Fails if the thread is interrupted or the time is up. A timeout error carries the code and
     * message of {@code last}, the most recent failure.
     */
    void check(Failure last) {
        if (Thread.currentThread().isInterrupted()) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
        long now = System.nanoTime();
        if (now - deadline >= 0) {
            throw expired(last, "timed out after ", timeout, "--timeout");
        }
        if (now - progressAt >= stallTimeout.toNanos()) {
            throw expired(last, "no progress for ", stallTimeout, "--stall-timeout");
        }
    }

    private static Failure expired(Failure last, String problem, Duration limit, String option) {
        return last.withMessage(
                        problem + Phrases.duration(limit.toMillis()) + ": " + last.getMessage())
                .withNext("raftctl doctor, or try again with a longer " + option);
    }
}
