package io.raftctl.playground;

import io.raftd.protocol.ErrorCode;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Waits for a condition by checking it repeatedly. This is needed for changes that come with no
 * notification, such as the exit of a process that this JVM did not start.
 */
final class Polling {
    private static final long INTERVAL_NANOS = 20_000_000;

    private Polling() {}

    /** Waits until the condition holds. Returns false on timeout, and fails if interrupted. */
    static boolean until(Duration time, BooleanSupplier condition) {
        long deadline = System.nanoTime() + time.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(INTERVAL_NANOS);
            if (Thread.currentThread().isInterrupted()) {
                throw new PlaygroundException(ErrorCode.INTERRUPTED, "interrupted");
            }
        }
        return true;
    }
}
