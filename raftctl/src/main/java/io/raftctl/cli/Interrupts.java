package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import io.raftd.signals.Signals;
import java.io.Closeable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * While it is open, INT and TERM do not end the process but interrupt the thread that opened it, so
 * that a verb with half of its work done can tell what stands. That is for the first signal; the
 * next one ends the process as ever. By reflection, because the compiler warns of sun.misc.Signal,
 * the only way to do so. In a shell, signals are the shell's: it interrupts the verb by itself.
 */
public final class Interrupts implements Closeable {
    private final Map<String, Object> former = new LinkedHashMap<>();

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
            interrupts.former.put(signal, previous);
        }
        return interrupts;
    }

    /**
     * Does what an interrupt must not cut short, as it would close the files under it; the verb is
     * interrupted behind it. Fails, and does nothing, if it has been already. A process of its own
     * is not held: signals end it as a crash does.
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
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted: nothing done");
        }
    }

    /** Signals do again what they did before. */
    @Override
    public synchronized void close() {
        former.forEach(Signals::install);
        former.clear();
    }
}
