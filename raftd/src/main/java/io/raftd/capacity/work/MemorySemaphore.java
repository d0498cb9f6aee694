package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * A budget of memory, in bytes. A job that asks for more than is free does not fail, but waits
 * until others have released enough. Waiting jobs are served in the order of their arrival.
 */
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

    /** Returns whether the budget is used up, or a job is already waiting for memory. */
    public boolean isShort() {
        return used >= limit() || !waiters.isEmpty();
    }

    /**
     * Takes {@code bytes} in the order of requests, and then runs {@code granted}, possibly within
     * this call. A request for more than the whole budget waits until no memory is in use.
     */
    public void await(long bytes, Runnable granted) {
        waiters.add(new Waiter(bytes, granted));
        grant();
    }

    /**
     * Takes {@code bytes} from the budget at once, even if that exceeds the limit. This is for
     * memory that is already allocated.
     */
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
