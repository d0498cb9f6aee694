package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import io.raftd.signals.Signals;

import java.io.Closeable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the first SIGINT or SIGTERM into a thread interrupt, so that a command can report how far
 * it got. The interrupt goes to the thread that created this object. A second signal, or a signal
 * after {@link #close}, terminates the process as usual.
 *
 * <p>If that thread is a {@link VerbThread}, this class installs no signal handlers. The shell or
 * dashboard that started the thread handles signals itself and interrupts the command.
 */
public final class Interrupts implements Closeable {
    private final Map<String, Object> previousHandlers = new LinkedHashMap<>();

    private Interrupts() {}

    public static Interrupts ofThisThread() {
        Interrupts interrupts = new Interrupts();
        Thread thread = Thread.currentThread();
        if (thread instanceof VerbThread) {
            return interrupts;
        }
        for (String signal : List.of("INT", "TERM")) {
            Object previous = Signals.handle(signal, () -> {
                interrupts.close();
                thread.interrupt();
            });
            interrupts.previousHandlers.put(signal, previous);
        }
        return interrupts;
    }

    /**
     * Runs file operations and protects them from thread interrupts. An interrupt would close their
     * file channels and leave the work half done.
     *
     * <p>On a {@link VerbThread}, interrupts are deferred until the work is done. If that thread is
     * already interrupted, this method fails without starting the work. On other threads the work
     * is not protected, and a signal terminates the process like a crash.
     */
    public static void holdOff(Runnable work) {
        if (!(Thread.currentThread() instanceof VerbThread verb)) {
            work.run();
        } else if (verb.hold()) {
            try {
                work.run();
            } finally {
                verb.release();
            }
        } else {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
        }
    }

    /** Restores the previous signal handlers. */
    @Override
    public synchronized void close() {
        previousHandlers.forEach(Signals::install);
        previousHandlers.clear();
    }
}
