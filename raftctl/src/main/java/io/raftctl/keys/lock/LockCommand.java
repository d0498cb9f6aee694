package io.raftctl.keys.lock;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.List;

/** {@code raftctl lock} runs a command while it holds a lock. */
public final class LockCommand extends JobVerb {
    private final Value<Duration> wait = syntax.option(
                    "--wait DURATION", Duration.class, JobVerb::durationOrZero, """
            how long to wait for the lock; 0 does not wait (default: no limit)
            """)
            .orElse(LockedJob.FOR_EVER);

    public LockCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Run a command while holding a lock
                Callers get the lock in the order in which they asked for it. raftctl renews the
                lock while CMD runs. If the renewals fail or raftctl is killed, all processes of CMD
                are stopped before anyone else can get the lock. A longer --ttl lets CMD survive a
                longer outage of the cluster.
                CMD finds the lock's name in the variable RAFTCTL_LOCK. The variable
                RAFTCTL_LOCK_TOKEN holds a number that is higher for each new holder of the lock.
                raftctl normally exits with CMD's exit code. It exits with code 123 if the lock was
                lost, with 124 if --wait expired, and with 125 to 127 if CMD did not start.
                $ raftctl lock deploy -- ./deploy.sh v42
                $ raftctl lock reindex --wait 0 --ttl 10m -- ./reindex
                $ raftctl lock demo -- sh -c 'echo $RAFTCTL_LOCK_TOKEN'
                """);
    }

    @Override
    int run(LockedJob job) throws InterruptedException {
        try (HeldLock lock = job.acquire(wait.get()).orElseThrow(() -> notObtained(job))) {
            return job.exit(lock, job.run(lock));
        }
    }

    private Failure notObtained(LockedJob job) {
        String detail;
        try {
            detail = "it is held by " + job.holder();
        } catch (RaftdException e) {
            detail = "its holder is unknown: " + e.getMessage();
        }
        return new Failure(
                        ErrorCode.WAIT_TIMED_OUT,
                        "lock '" + job.name() + "' "
                                + (wait.get().isZero()
                                        ? "is not free"
                                        : "did not become free within "
                                                + Phrases.duration(wait.get().toMillis())))
                .withDetails(List.of(detail))
                .withNext(Step.of("use a longer --wait, or view the queue:")
                        .command("locks", job.name()))
                .withExit(CommandExit.LOCK_HELD);
    }
}
