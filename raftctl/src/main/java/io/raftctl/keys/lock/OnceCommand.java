package io.raftctl.keys.lock;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Value;
import io.raftctl.cli.process.ChildCommand;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * {@code raftctl once} runs a scheduled job on only one of several machines. It skips the job if
 * any machine is already running it or has recently run it successfully.
 */
public final class OnceCommand extends JobVerb {
    /**
     * How far the recorded time of the last success may be ahead of this machine's clock. A time
     * beyond this limit means that a clock is wrong. Trusting such a time would make raftctl skip
     * runs without reporting an error.
     */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

    private final Clock clock;
    private final Value<Duration> period = syntax.duration(
                    "--per DURATION", "skip the job for this long after a success")
            .required();
    private final Flag takeover = syntax.flag("--takeover", """
            if the job is running elsewhere, wait for it, and run CMD here if that run fails or is
            killed
            """);

    public OnceCommand(Clock clock) {
        super(Effect.ADJUSTS_CLUSTER, """
                Run a scheduled job on only one machine
                Schedule this command on each machine. raftctl runs CMD under a lock. raftctl skips
                CMD and exits with code 0 if CMD is running elsewhere, or if CMD has already
                succeeded within the period set by --per. With -q, a skipped run prints nothing.
                Each machine measures the time since the last success with its own clock. Set --per
                to half the time between runs, such as 12h for a daily job.
                $ raftctl once -q backup --per 12h -- ./nightly-backup
                $ raftctl once report --per 30m --takeover -- ./hourly-report
                """);
        this.clock = clock;
    }

    @Override
    int run(LockedJob job) throws InterruptedException {
        if (skipIfDone(job)) {
            return 0;
        }
        HeldLock lock = job.acquire(takeover.isSet() ? LockedJob.FOR_EVER : Duration.ZERO)
                .orElse(null);
        if (lock == null) {
            String holder = job.holder();
            if (!skipIfDone(job)) {
                globals().say("Skipped '" + job.name() + "': it is being run by " + holder);
            }
            return 0;
        }
        try (lock) {
            if (job.whileHeld(lock, () -> skipIfDone(job))) {
                return 0;
            }
            ChildCommand.Result result = job.run(lock);
            if (result.status() == 0 && !result.expired()) {
                recordSuccess(job, lock);
            }
            return job.exit(lock, result);
        }
    }

    /** If the job has succeeded within the period, prints a message and returns true. */
    private boolean skipIfDone(LockedJob job) {
        String key = LockNames.successKey(job.name());
        LockOwner last =
                LockOwner.of(job.client().get(key).map(KeyItem::value).orElse(Bytes.EMPTY));
        Long doneMs = last.sinceMs();
        if (doneMs == null || clock.millis() - doneMs >= period.get().toMillis()) {
            return false;
        }
        if (doneMs - clock.millis() > MAX_CLOCK_DIFFERENCE.toMillis()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the last successful run of '" + job.name()
                                    + "' has a timestamp in the future: " + last.time())
                    .withNext(
                            Step.of("check the clocks of this machine and " + last.host()),
                            Step.note("to clear the record of that run:")
                                    .command("kv", "del", key));
        }
        globals()
                .say("Skipped '" + job.name() + "': it was already run by " + last.name() + " at "
                        + last.time());
        return true;
    }

    /**
     * Writes the time of this success to the cluster. The write is retried only while the lock is
     * held. The cluster does not check the lock for this write, so it accepts the write even if the
     * lock is lost in the meantime.
     */
    private void recordSuccess(LockedJob job, HeldLock lock) {
        Bytes value = job.self(clock.millis());
        try {
            job.whileHeld(
                    lock,
                    () -> job.client().put(Bytes.of(LockNames.successKey(job.name())), value));
        } catch (RaftdException e) {
            Failure cause = Failure.of(e);
            throw cause.withMessage(
                            "the command succeeded, but its success could not be recorded, so it"
                                    + " may run again")
                    .withDetails(List.of(String.valueOf(cause.getMessage())))
                    .withExit(CommandExit.LOCK_LOST);
        }
    }
}
