package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/** Memory for which jobs wait in the order of their arrival, instead of failing. */
public final class MemorySemaphore {
    private final LongSupplier limit;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private long used;

    private record Waiter(long bytes, Runnable granted) {}

    public MemorySemaphore(LongSupplier limit) {
        this.limit = limit;
    }

    public long limit() {
        return limit.getAsLong();
    }

    public long used() {
        return used;
    }

    /** Returns whether somebody waits, or would have to. */
    public boolean isShort() {
        return used >= limit() || !waiters.isEmpty();
    }

    /**
     * Takes memory as soon as it is free, perhaps at once, and then runs {@code granted}. A request
     * above the limit waits until it is alone.
     */
    public void await(long bytes, Runnable granted) {
        waiters.add(new Waiter(bytes, granted));
        grant();
    }

    /** Counts memory that is in use already, even if it exceeds the limit. */
    public void take(long bytes) {
        used += bytes;
    }

    public void release(long bytes) {
        used -= bytes;
        grant();
    }

    private void grant() {
        while (!waiters.isEmpty() && (used == 0 || used + waiters.element().bytes < limit())) {
            Waiter first = waiters.remove();
            used += first.bytes;
            first.granted.run();
        }
    }
}
