package io.raftctl.cli;

import java.util.concurrent.TimeUnit;

/** A machine whose clock moves only when a verb pauses, and then by ten seconds. */
public final class HastyMachine extends Machine {
    private long now;

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void park(long nanos) {
        now += TimeUnit.SECONDS.toNanos(10);
    }
}
