package io.raftd.capacity.work;

import java.util.ArrayList;
import java.util.List;

/**
 * An event for which jobs on the event loop can wait without blocking it, such as the end of a read
 * from disk.
 */
public final class Wakeup {
    private final List<Runnable> waiters = new ArrayList<>(1);

    void then(Runnable waiter) {
        waiters.add(waiter);
    }

    /** Lets the jobs that are waiting run again. */
    public void fire() {
        List<Runnable> woken = List.copyOf(waiters);
        waiters.clear();
        woken.forEach(Runnable::run);
    }
}
