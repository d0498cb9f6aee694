package io.raftd.client.api;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in an election. Whenever this client is elected, a task runs on a daemon thread. If
 * the leadership is lost, that thread is interrupted, and the client stands again once the task has
 * returned. The client also stands again if the task fails because a fenced write was refused or
 * the cluster is unavailable. The candidacy ends if the task fails for any other reason, or returns
 * while the client still leads.
 */
public final class Candidacy implements AutoCloseable {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread;
    private @Nullable HeldLock leading;
    private volatile boolean closed;

    /** The work of a leader. */
    @FunctionalInterface
    public interface Task {
        /** Works until the thread is interrupted or the work is done. */
        void lead(HeldLock leadership) throws Exception;
    }

    Candidacy(RaftdClient client, String name, LockOptions options, Task task) {
        thread = new Thread(() -> run(client, name, options, task), "raftd-elect-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(RaftdClient client, String name, LockOptions options, Task task) {
        try {
            boolean again = true;
            while (again && !closed) {
                try (HeldLock lock = client.awaitElection(name, options)) {
                    again = lead(lock, task);
                }
            }
            ended.complete(null);
        } catch (Exception | Error e) {
            if (closed && isCausedByStop(e)) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(e);
            }
        }
    }

    /** Runs the task. Returns whether to stand again. */
    private boolean lead(HeldLock lock, Task task) throws Exception {
        setLeading(lock);
        lock.keeper.calls.when(
                lock.keeper.lost, reason -> ClusterCalls.CALLBACKS.execute(() -> depose(lock)));
        try {
            task.lead(lock);
        } catch (Exception e) {
            if (e instanceof RaftdException failure
                    && (failure.isLockLost() || failure.outcome().isTemporary())) {
                return true;
            }
            if (lock.isHeld() && !closed || !isCausedByStop(e)) {
                throw e;
            }
        } finally {
            setLeading(null);
            // An interrupt that was meant for this task must not end the next wait.
            Thread.interrupted();
        }
        return !lock.isHeld();
    }

    private static boolean isCausedByStop(Throwable failure) {
        return failure instanceof InterruptedException
                || failure instanceof RaftdException
                || Thread.currentThread().isInterrupted();
    }

    private synchronized void setLeading(@Nullable HeldLock lock) {
        leading = lock;
    }

    private synchronized void depose(HeldLock lock) {
        if (leading == lock) {
            thread.interrupt();
        }
    }

    /**
     * Returns a future that completes when the candidacy ends. The future fails if a failure of the
     * task or of the client has ended the candidacy.
     */
    public CompletableFuture<Void> ended() {
        return ClusterCalls.handOver(ended, ClusterCalls.CALLBACKS);
    }

    /** Interrupts the task, waits until it has returned, and resigns. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        if (Thread.currentThread() != thread) {
            ended.handle((none, failure) -> true).join();
        }
    }
}
