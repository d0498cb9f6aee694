package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work whose duration grows with the data, such as a restore or the catching up of a member.
 *
 * <ul>
 *   <li>It shows its {@link ProgressReporter}.
 *   <li>It may take any time while it advances. It ends when it has stalled, or when a limit that
 *       the user has set with {@code --timeout} is over.
 *   <li>If it changes something step by step and stops on the way, it reports how far it has come,
 *       with exit code 11. See {@link #inSteps}.
 * </ul>
 */
public final class Job {
    /** Changes that take effect one after the other. */
    public interface Steps<T> {
        T run() throws IOException;
    }

    /** How long a job may go without progress, by default. */
    public static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration NO_LIMIT = Duration.ofDays(10_000);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    /** A shorter timeout of a request could expire while the answer is in flight. */
    private static final Duration MIN_REQUEST = Duration.ofMillis(500);

    private final Globals globals;
    private final Duration stallTimeout;
    private final String stallOption;
    private final Duration timeout;
    private final Deadline end;
    private Deadline stall;

    private Job(Globals globals, Duration stallTimeout, String stallOption, Duration timeout) {
        this.globals = globals;
        this.stallTimeout = stallTimeout;
        this.stallOption = stallOption;
        this.timeout = timeout;
        end = globals.deadline(timeout);
        stall = globals.deadline(stallTimeout);
    }

    /** Begins a job whose total time has a limit only if the user has given {@code --timeout}. */
    public static Job begin(Globals globals, Duration stallTimeout) {
        return new Job(globals, stallTimeout, "--stall-timeout", globals.timeout(NO_LIMIT));
    }

    /**
     * Begins a wait for {@code limit}, which progress prolongs unless there is a {@code --timeout}.
     */
    public static Job awaiting(Globals globals, Duration limit) {
        return new Job(globals, limit, "--timeout", globals.hasTimeout() ? limit : NO_LIMIT);
    }

    /** Begins a job of a verb whose {@code --timeout} limits only the time without progress. */
    public static Job withoutEnd(Globals globals, Duration stallTimeout) {
        return new Job(globals, stallTimeout, "--timeout", NO_LIMIT);
    }

    public ProgressReporter progress() {
        return globals.progress();
    }

    /** Records that the job has come further, which restarts the stall timeout. */
    public void advanced() {
        stall = globals.deadline(stallTimeout);
    }

    public Duration stallTimeout() {
        return stallTimeout;
    }

    public boolean isStalled() {
        return stall.isOver();
    }

    /** Returns whether the total time has a limit. */
    public boolean isLimited() {
        return !timeout.equals(NO_LIMIT);
    }

    /** Returns whether the total time is up. */
    public boolean isOver() {
        return end.isOver();
    }

    /** Returns the time until the job stalls or is over, within bounds. */
    public Duration left(Duration least, Duration most) {
        return end.left(least, stall.left(least, most));
    }

    /** Returns the timeout for the next request. It may slightly exceed the time left. */
    public Duration requestTimeout(Duration most) {
        return left(MIN_REQUEST, most);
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
        if (isOver()) {
            throw expired(last, "timed out after ", timeout, "--timeout");
        }
        if (isStalled()) {
            throw expired(last, "no progress for ", stallTimeout, stallOption);
        }
    }

    private static Failure expired(Failure last, String problem, Duration limit, String option) {
        return last.withMessage(
                        problem + Phrases.duration(limit.toMillis()) + ": " + last.getMessage())
                .withNext(Step.run("doctor"), Step.note("or try again with a longer " + option));
    }

    /**
     * Makes changes that the same command can continue. Meanwhile, a signal interrupts the thread
     * instead of ending the process, so that an error can always say how far the changes have come.
     *
     * @param soFar says that, as in "the import stopped after 7 of 9 keys", or returns null if
     *     nothing has changed yet
     */
    public static <T> T inSteps(Steps<T> steps, Supplier<@Nullable String> soFar) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            return steps.run();
        } catch (CodedException | IOException e) {
            Failure cause = Thread.currentThread().isInterrupted()
                    ? Failure.ofInterrupted(e)
                    : Failure.of(e);
            String done = soFar.get();
            throw done == null ? cause : partlyDone(done, cause);
        }
    }

    /** Returns the error of a job that has made some of its changes, as {@code done} says. */
    public static Failure partlyDone(String done, Failure cause) {
        List<String> details = new ArrayList<>(cause.details());
        details.addFirst(cause.reason());
        // After a signal, the nodes that have not answered yet are not to blame.
        boolean interrupted = Thread.currentThread().isInterrupted();
        return new Failure(ErrorCode.PARTLY_DONE, done, interrupted ? List.of() : cause.endpoints())
                .withDetails(details)
                .withNext(
                        interrupted
                                ? GeneralSteps.RUN_AGAIN
                                : Step.of("fix the cause, and " + GeneralSteps.RUN_AGAIN));
    }
}
