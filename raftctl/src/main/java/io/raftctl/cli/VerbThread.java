package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;

import java.util.function.IntSupplier;

/**
 * The thread on which the shell or the dashboard runs one verb (a raftctl command).
 *
 * <p>An interrupt cancels the verb. The verb stops waiting, and each pending request fails with
 * either "interrupted" or "unknown outcome". Interrupts are deferred between the verb's calls to
 * {@link #hold} and {@link #release}.
 */
public final class VerbThread extends Thread {
    private final IntSupplier verb;
    private volatile int exit = ErrorCode.FAILED.exit();
    private boolean held;
    private boolean pending;

    /** Creates a thread that runs {@code verb} and keeps its result as the exit code. */
    public VerbThread(IntSupplier verb) {
        super("verb");
        this.verb = verb;
        setDaemon(true);
    }

    @Override
    public void run() {
        exit = verb.getAsInt();
    }

    /**
     * Returns the exit code of the finished verb, or 1 if the verb threw an unexpected exception.
     */
    public int exit() {
        return exit;
    }

    /** Interrupts the verb now, or at {@link #release} if interrupts are deferred. */
    @Override
    public synchronized void interrupt() {
        if (held) {
            pending = true;
        } else {
            super.interrupt();
        }
    }

    /** Returns whether interrupts are currently deferred. */
    public synchronized boolean isHeld() {
        return held;
    }

    /**
     * Starts to defer interrupts, or returns false if the thread is already interrupted. Must be
     * called on this thread.
     */
    synchronized boolean hold() {
        held = !isInterrupted();
        return held;
    }

    /**
     * Stops deferring interrupts and delivers any pending interrupt. Must be called on this thread.
     */
    synchronized void release() {
        held = false;
        if (pending) {
            pending = false;
            super.interrupt();
        }
    }
}
