package io.raftd.client.api;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Enters this client in an application's leader election, which is implemented with a lock in the
 * cluster. Whenever this client is elected, the application's task runs on a daemon thread.
 *
 * <p>If the client loses the leadership, that thread is interrupted. The client rejoins the
 * election after the task has returned. The client also rejoins if the task fails because the
 * cluster is unavailable, or because the cluster refused a write after the lock was lost.
 *
 * <p>The candidacy ends if the task fails for any other reason. It also ends if the task returns
 * while the client is still the leader.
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

    /** Runs the task. Returns whether to rejoin the election. */
    private boolean lead(HeldLock lock, Task task) throws Exception {
        setLeading(lock);
        lock.keeper.calls.when(
                lock.keeper.lost, _ -> ClusterCalls.CALLBACKS.execute(() -> depose(lock)));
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
     * Returns a future that completes when the candidacy ends. If the candidacy ends because the
     * task or the client has failed, the future fails too.
     */
    public CompletableFuture<Void> ended() {
        return ClusterCalls.handOver(ended, ClusterCalls.CALLBACKS);
    }

    /** Interrupts the task, waits until the task has returned, and leaves the election. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        if (Thread.currentThread() != thread) {
            ended.handle((_, _) -> true).join();
        }
    }
}
