package io.raftctl.keys.lock;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.LockFence;
import io.raftctl.cli.process.ChildCommand;
import io.raftctl.cli.process.StopSignals;
import io.raftd.client.ClusterMemory;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.Keys;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.LossReason;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.client.api.TxnCondition;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs a user's command under a lock. This class acquires the lock and starts the command. It stops
 * the command if the lock is lost.
 */
final class LockedJob implements AutoCloseable {
    static final Duration FOR_EVER = Duration.ofDays(36_500);
    static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Globals globals;
    private final String name;
    private final String program;
    private final LockTimes times;
    private final boolean fenced;
    private final StopSignals signals;
    private final ChildCommand command;
    private final ClusterMemory memory;
    private final RaftdClient client;

    /**
     * Whether an attempt to get the lock has ever completed without an error. From then on, the job
     * retries during a cluster outage instead of failing.
     */
    private boolean persistent;

    LockedJob(
            Globals globals,
            String name,
            List<String> words,
            LockTimes times,
            boolean fenced,
            StopSignals signals) {
        this.globals = globals;
        this.name = name;
        this.times = times;
        this.fenced = fenced;
        this.signals = signals;
        program = words.getFirst();
        command = new ChildCommand(globals, words, times.grace());
        memory = globals.connection().memory();
        client = globals.clients().api(memory);
    }

    String name() {
        return name;
    }

    RaftdClient client() {
        return client;
    }

    /** Returns a description of this process, to be stored as the value of a key. */
    Bytes self(long nowMs) {
        return LockOwner.self(program, nowMs).value();
    }

    /**
     * Describes the process that holds the lock, or a former holder that is still stopping its
     * command.
     */
    String holder() {
        return LockQueue.find(client, name)
                .map(queue -> queue.holder().owner())
                .or(() -> client.get(LockNames.stoppingKey(name))
                        .map(key -> LockOwner.of(key.value())))
                .map(LockOwner::nameAndTime)
                .orElse("another client");
    }

    /**
     * Waits until the lock is acquired and the command may start, and then returns the lock.
     * Returns an empty result if that takes longer than {@code wait}.
     */
    Optional<HeldLock> acquire(Duration wait) throws InterruptedException {
        Deadline deadline = Deadline.after(wait);
        if (!persistent && !mayQueue(wait)) {
            return Optional.empty();
        }
        LockOptions options = LockOptions.ttl(times.expireAfter())
                .renewEvery(times.renewEvery())
                .holder(self(System.currentTimeMillis()));
        do {
            try {
                Optional<HeldLock> lock = client.tryLock(name, options, deadline.left());
                persistent = true;
                if (lock.isEmpty() || awaitStart(lock.get(), deadline)) {
                    return lock;
                }
            } catch (RaftdException e) {
                if (!persistent || deadline.isOver()) {
                    throw e;
                }
                pauseAfter(e);
            }
        } while (!deadline.isOver());
        return Optional.empty();
    }

    private boolean mayQueue(Duration wait) {
        Optional<LockQueue> queue = LockQueue.find(client, name);
        if (queue.isEmpty() || wait.isZero()) {
            return queue.isEmpty();
        }
        LockQueue.Place holder = queue.get().holder();
        Map<String, String> outer = globals.console().environment();
        if (name.equals(outer.get("RAFTCTL_LOCK"))
                && Long.toString(holder.token()).equals(outer.get("RAFTCTL_LOCK_TOKEN"))) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "this command was started by the holder of lock '" + name
                                    + "', so waiting for that lock would deadlock")
                    .withNext("run your program directly, or use another lock name");
        }
        globals.say("Waiting for lock '" + name + "', held by " + holder.owner().nameAndTime());
        return true;
    }

    /**
     * If {@code raftctl locks break} took the lock from its former holder, waits until that
     * holder's command has stopped. Then records when this process began to hold the lock. The lock
     * stays held only if this method returns true.
     */
    private boolean awaitStart(HeldLock lock, Deadline deadline) {
        boolean ready = false;
        try {
            boolean recorded = recordStart(lock);
            if (!recorded && !deadline.isOver()) {
                globals.say("Waiting for the former holder of '" + name + "' to stop its command");
            }
            while (!recorded && lock.isHeld() && !deadline.isOver()) {
                globals.pause(RETRY_INTERVAL);
                recorded = client.get(LockNames.stoppingKey(name)).isEmpty() && recordStart(lock);
            }
            ready = recorded && !times.left(lock).isOver();
            return ready;
        } finally {
            if (!ready) {
                lock.close();
            }
        }
    }

    private boolean recordStart(HeldLock lock) {
        return client.txn(TxnRequest.when(
                                TxnCondition.createRevision(
                                        Keys.of(lock.key()), TxnCondition.Is.EQUAL, lock.token()),
                                TxnCondition.absent(LockNames.stoppingKey(name)))
                        .then(TxnOp.put(lock.key(), self(System.currentTimeMillis()))
                                .lease(lock.id())))
                .succeeded();
    }

    private void pauseAfter(RaftdException error) {
        if (!error.outcome().isTemporary()) {
            throw error;
        }
        globals.pause(RETRY_INTERVAL);
    }

    /** Sends a request, and retries it after temporary errors while the lock is held. */
    <T> T whileHeld(HeldLock lock, Supplier<T> request) {
        while (true) {
            try {
                return request.get();
            } catch (RaftdException e) {
                if (!lock.isHeld()) {
                    throw e;
                }
                pauseAfter(e);
            }
        }
    }

    /** Runs the command, and returns when all its processes are gone. */
    ChildCommand.Result run(HeldLock lock) {
        Map<String, String> variables = command.environment();
        variables.put("RAFTCTL_LOCK", name);
        variables.put("RAFTCTL_LOCK_TOKEN", Long.toString(lock.token()));
        variables.remove("RAFTCTL_LOCK_FENCE");
        variables.remove(LockFence.PLACES);
        if (fenced) {
            variables.put(
                    "RAFTCTL_LOCK_FENCE",
                    client.cluster().orElseThrow() + ":" + Long.toHexString(lock.id()));
            variables.put(LockFence.PLACES, globals.fence().places(memory.members()));
        }
        globals.invocation().changed();
        return command.run(signals, () -> times.left(lock));
    }

    /** Returns the exit code for a run, or fails if the lock was lost. */
    int exit(HeldLock lock, ChildCommand.Result result) {
        if (result.expired()) {
            throw new Failure(ErrorCode.COMPARE_FAILED, loss(lock))
                    .withDetails(List.of(
                            "the command was stopped, and may have done only part of its work"))
                    .withNext(
                            wasBroken(lock)
                                    ? List.of(Step.run("locks"))
                                    : List.of(
                                            Step.run("doctor"),
                                            Step.note("use a longer --ttl to survive longer"
                                                    + " outages")))
                    .withExit(CommandExit.LOCK_LOST);
        }
        // Inside "raftctl shell", a signal must end the whole script. So return the signal's exit
        // code even if the command handled the signal and succeeded.
        return result.signalled()
                        && result.status() == 0
                        && globals.invocation().isNested()
                ? signals.exit()
                : result.status();
    }

    /** Says why the command had to stop. */
    String loss(HeldLock lock) {
        return "lost lock '" + name + "': "
                + (wasBroken(lock)
                        ? "another client broke it"
                        : "it was not renewed for "
                                + Phrases.duration(times.termAfter().toMillis()));
    }

    private boolean wasBroken(HeldLock lock) {
        return !lock.isHeld()
                && lock.lost().join() != LossReason.TTL_PASSED
                && lock.renewedAt().elapsed().compareTo(times.expireAfter()) < 0;
    }

    @Override
    public void close() {
        client.close();
    }
}
