package io.raftctl.dashboard;

import io.raftctl.dashboard.terminal.UiEventQueue;
import java.io.Closeable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Feeds polls to the dashboard from a background thread. A poll is the result of querying every
 * node once. The polls come from a live cluster or from a recording.
 */
abstract class PollSource implements Closeable {
    private static final long JOIN_TIMEOUT_MS = 2000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Thread thread;

    /** Returns the time that the dashboard treats as the present, in ms since the epoch. */
    abstract long nowMs();

    /** Puts polls into the queue until none is left or the source is closed. */
    abstract void produce(UiEventQueue queue) throws InterruptedException;

    /** Returns whether the polls are being written to a recording. */
    boolean isRecorded() {
        return false;
    }

    /** Starts the background thread. */
    final void start(UiEventQueue queue) {
        thread = new Thread(() -> run(queue), "poller");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(UiEventQueue queue) {
        try {
            produce(queue);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // close() interrupts this thread, so an exception after close() is expected.
            if (closed.getCount() > 0) {
                queue.fail(e);
            }
        }
    }

    /** Waits until the source is closed. Returns false on timeout. */
    final boolean awaitClose(long timeout, TimeUnit unit) throws InterruptedException {
        return closed.await(timeout, unit);
    }

    /** Stops the background thread, if it was started. */
    @Override
    public final void close() {
        closed.countDown();
        if (thread != null) {
            thread.interrupt();
            try {
                thread.join(JOIN_TIMEOUT_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
