package io.raftctl.cli;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The end of a bounded wait. An interrupt ends a wait with a {@link Failure}, and stays set. */
public final class Deadline {
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private final long nanoTime;

    private final Machine machine;

    private Deadline(Machine machine, long nanoTime) {
        this.machine = machine;
        this.nanoTime = nanoTime;
    }

    public static Deadline after(Duration time) {
        return after(Machine.LOCAL, time);
    }

    public static Deadline after(Machine machine, Duration time) {
        return new Deadline(machine, machine.nanoTime() + time.toNanos());
    }

    public boolean isOver() {
        return left().isZero();
    }

    /** Returns the time that is left, which is never negative. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, nanoTime - machine.nanoTime()));
    }

    /** Returns the time that is left, within the bounds for the timeout of one request. */
    public Duration left(Duration least, Duration most) {
        return Duration.ofNanos(
                Math.max(least.toNanos(), Math.min(most.toNanos(), left().toNanos())));
    }

    public boolean await(BooleanSupplier condition) {
        return await(INTERVAL, condition);
    }

    /**
     * Polls the condition, at least once, until it holds. Returns false if the time is up first.
     */
    public boolean await(Duration interval, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (isOver()) {
                return false;
            }
            after(machine, interval).sleep();
        }
        return true;
    }

    /** Waits until the time is up. */
    public void sleep() {
        do {
            machine.park(left().toNanos());
            Failure.checkInterrupted();
        } while (!isOver());
    }
}
