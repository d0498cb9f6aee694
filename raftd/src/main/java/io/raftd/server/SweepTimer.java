package io.raftd.server;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Repeats a check of timeouts: at a short interval while something may be due, and otherwise twice
 * a second. Each run is at a multiple of its interval, so the timers of one event loop share their
 * wake-ups. Use it only on that loop.
 */
public final class SweepTimer {
    /** The interval while nothing is due. It suffices for a {@code RunningClock}. */
    public static final long QUIET_MS = 500;

    private final EventLoop loop;
    private final long shortMs;
    private final Runnable sweep;
    private final Consumer<Throwable> fatal;
    private Future<?> next;
    private boolean hurried;
    private boolean stopped;

    /** Starts the timer. If {@code sweep} throws, {@code fatal} gets the exception. */
    public SweepTimer(EventLoop loop, long shortMs, Runnable sweep, Consumer<Throwable> fatal) {
        this.loop = loop;
        this.shortMs = shortMs;
        this.sweep = sweep;
        this.fatal = fatal;
        next = schedule(QUIET_MS);
    }

    /**
     * Makes the next sweep come within the short interval. A sweep calls this for as long as
     * something may be due.
     */
    public void hurry() {
        if (!hurried && !stopped) {
            hurried = true;
            next.cancel(false);
            next = schedule(shortMs);
        }
    }

    public void stop() {
        stopped = true;
        next.cancel(false);
    }

    private Future<?> schedule(long intervalMs) {
        long interval = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        long delay = interval - Math.floorMod(loop.ticker().nanoTime(), interval);
        return loop.schedule(this::run, delay, TimeUnit.NANOSECONDS).addListener(ended -> {
            if (ended.cause() != null && !ended.isCancelled()) {
                fatal.accept(ended.cause());
            }
        });
    }

    private void run() {
        hurried = false;
        sweep.run();
        if (!hurried && !stopped) {
            next = schedule(QUIET_MS);
        }
    }
}
