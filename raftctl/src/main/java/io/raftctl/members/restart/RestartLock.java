package io.raftctl.members.restart;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.cli.process.Host;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.text.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two rolling restarts of one cluster apart. The holder rewrites a key every second. Whoever
 * sees that key stay the same for {@link #ABANDONED} may take it over.
 *
 * <p>An ordinary lock would not do. Its key vanishes with its holder, but the next run must learn
 * of a command that has outlived its raftctl.
 */
final class RestartLock implements AutoCloseable {
    static final String KEY = "/raftctl/restart";

    private static final ByteString KEY_BYTES = ByteString.copyFromUtf8(KEY);
    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration ABANDONED = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(250);

    private final Globals globals;
    private final ClusterClient client;
    private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
    private @Nullable Process command;
    private volatile Holder self = new Holder(
            UUID.randomUUID().toString(),
            System.getProperty("user.name"),
            Host.LOCAL.name(),
            null,
            null);

    /**
     * The value of the key.
     *
     * @param pid the process of the operator's latest command, which outlives a killed raftctl
     * @param startedMs tells that process from a later one with the same pid
     */
    private record Holder(
            String run,
            String user,
            String host,
            @Nullable Long pid,
            @Nullable Long startedMs) {
        static Holder of(ByteString value) {
            try {
                JsonFields json = JsonFields.of(value.toStringUtf8());
                return new Holder(
                        json.string("run"),
                        json.string("user"),
                        json.string("host"),
                        json.numberOrNull("pid"),
                        json.numberOrNull("startedMs"));
            } catch (IllegalArgumentException e) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                "the key " + KEY + " does not contain a restart lock")
                        .withNext(Step.run("kv", "get", KEY));
            }
        }

        ByteString value() {
            return ByteString.copyFromUtf8(Json.object(json -> json.put("run", run)
                    .put("user", user)
                    .put("host", host)
                    .put("pid", pid)
                    .put("startedMs", startedMs)));
        }
    }

    private RestartLock(Globals globals, ClusterClient client) {
        this.globals = globals;
        this.client = client;
    }

    /** Takes the lock, or fails if another restart is running. */
    static RestartLock take(Globals globals, ClusterClient client) {
        RestartLock lock = new RestartLock(globals, client);
        lock.acquire();
        long period = RENEWAL.toMillis();
        // A renewal may fail during an election. What counts is confirm(), before each command.
        var _ = lock.renewals.scheduleWithFixedDelay(
                lock::renew, period, period, TimeUnit.MILLISECONDS);
        return lock;
    }

    private void acquire() {
        Outcome found = client.get(KEY_BYTES, false);
        CompareAndSet.Builder swap = CompareAndSet.newBuilder().setKey(KEY_BYTES);
        if (found.code() == ErrorCode.NOT_FOUND || !awaitAbandoned(Failure.check(found))) {
            swap.setAbsent(true);
        } else {
            swap.setRevision(revision(found));
        }
        Outcome taken = client.compareAndSet(swap.build(), self.value());
        if (taken.code() == ErrorCode.COMPARE_FAILED) {
            throw running("another restart has just begun");
        }
        if (taken.code() == ErrorCode.STATE_FULL) {
            throw Failure.of(taken).withNext("if nobody else is restarting nodes, add --force");
        }
        Failure.check(taken);
    }

    /** Returns true once the key counts as abandoned, or false if its holder has deleted it. */
    private boolean awaitAbandoned(Outcome found) {
        Holder holder = Holder.of(found.body());
        String who = holder.user + " on " + holder.host;
        globals.say("Checking whether the restart by " + who + " is still running");
        Deadline abandoned = Deadline.after(ABANDONED);
        for (boolean last = false; !last; ) {
            globals.pause(POLL);
            last = abandoned.isOver();
            Outcome now = client.get(KEY_BYTES, false);
            if (now.code() == ErrorCode.NOT_FOUND) {
                return false;
            }
            if (revision(Failure.check(now)) != revision(found)) {
                throw running(who + " is restarting this cluster");
            }
        }
        if (holder.pid != null
                && holder.host.equals(self.host)
                && ProcessHandle.of(holder.pid)
                        .filter(process -> Objects.equals(startedMs(process), holder.startedMs))
                        .isPresent()) {
            throw running(
                    "the command of an earlier restart is still running, as process " + holder.pid);
        }
        return true;
    }

    private static Failure running(String message) {
        return new Failure(ErrorCode.REFUSED, message).withNext("wait until it has finished");
    }

    /** Fails unless the lock is still held, and a quorum has just confirmed that. */
    void confirm() {
        Outcome renewed = renew();
        if (renewed == null) {
            throw new Failure(ErrorCode.REFUSED, "another rolling restart has taken over the lock");
        }
        Failure.check(renewed);
    }

    /** Notes the command's process in the key, with the next renewal. */
    void running(Process started) {
        command = started;
        self = new Holder(
                self.run, self.user, self.host, started.pid(), startedMs(started.toHandle()));
        renewals.execute(this::renew);
    }

    /** Returns the result of rewriting the key, or null if the key is no longer this run's. */
    private synchronized @Nullable Outcome renew() {
        Outcome found = client.get(KEY_BYTES, false);
        if (!found.ok()) {
            return found.code() == ErrorCode.NOT_FOUND ? null : found;
        }
        if (!Holder.of(found.body()).run.equals(self.run)) {
            return null;
        }
        CompareAndSet swap = CompareAndSet.newBuilder()
                .setKey(KEY_BYTES)
                .setValue(found.body())
                .build();
        return client.compareAndSet(swap, self.value());
    }

    /**
     * Releases the lock. If the cluster does not answer, the next run finds it abandoned. So it
     * does if the command is still running, and it then refuses to run beside that command.
     */
    @Override
    public void close() {
        renewals.shutdown();
        synchronized (this) {
            Outcome renewed = renew();
            if (renewed != null && renewed.ok() && (command == null || !command.isAlive())) {
                client.delete(KEY_BYTES);
            }
        }
    }

    private static long revision(Outcome got) {
        return got.response().getGot().getModRevision();
    }

    private static @Nullable Long startedMs(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(null);
    }
}
