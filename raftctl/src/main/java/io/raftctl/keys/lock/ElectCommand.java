package io.raftctl.keys.lock;

import io.raftctl.cli.Effect;
import io.raftctl.cli.process.ChildCommand;
import io.raftd.client.api.HeldLock;

/**
 * {@code raftctl elect} keeps a service running on one of several machines. The machines compete
 * for a lock, and the machine that holds the lock runs the service.
 */
public final class ElectCommand extends JobVerb {
    public ElectCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Keep a service running on one machine
                Run this command on each machine. One machine gets the lock and runs CMD, as with
                raftctl lock. If that machine loses the lock, it stops CMD and waits to be elected
                again. CMD must stay in the foreground.
                If CMD exits by itself or raftctl gets a signal, raftctl releases the lock and exits
                with CMD's exit code.
                $ raftctl elect scheduler -- ./scheduler --foreground
                $ raftctl elect mailer --ttl 1m --grace 20s -- ./mailer
                """);
    }

    @Override
    int run(LockedJob job) throws InterruptedException {
        while (true) {
            try (HeldLock lock = job.acquire(LockedJob.FOR_EVER).orElseThrow()) {
                globals().say("Elected for '" + job.name() + "' with token " + lock.token());
                ChildCommand.Result result = job.run(lock);
                if (!result.expired() || result.signalled()) {
                    return job.exit(lock, result);
                }
                globals().say("raftctl: " + job.loss(lock) + "; waiting to be elected again");
            }
        }
    }
}
