package io.raftctl.dashboard;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Work that a poll begins in the background. If it takes too long, a later poll gets the result.
 */
final class BackgroundFetch<T> {
    private @Nullable Future<T> pending;
    private boolean overdue;

    /** Does nothing while the last result has not been taken. */
    void begin(ExecutorService threads, Callable<T> work) {
        if (pending == null) {
            pending = threads.submit(work);
            overdue = false;
        }
    }

    /**
     * Returns the result, or null if there is none by the deadline. It waits only once for each.
     */
    @Nullable
    T take(long deadline) throws InterruptedException {
        if (pending == null) {
            return null;
        }
        try {
            T result =
                    pending.get(overdue ? 0 : deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            pending = null;
            return result;
        } catch (TimeoutException slow) {
            overdue = true;
            return null;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        }
    }
}
