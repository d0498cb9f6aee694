package io.raftctl.process;

import io.raftctl.cli.VerbThread;
import io.raftd.signals.Signals;

import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;

/**
 * Turns INT, TERM and HUP into interrupts of the thread that creates this object, and remembers the
 * last signal. An interrupt from elsewhere, such as Ctrl-C in the interactive shell, counts as INT.
 */
public final class StopSignals implements Closeable {
    private enum Kind {
        HUP(1),
        INT(2),
        TERM(15);

        final int number;

        Kind(int number) {
            this.number = number;
        }
    }

    private final Map<String, Object> previousHandlers = new HashMap<>();
    private volatile Kind last = Kind.INT;

    public StopSignals() {
        Thread thread = Thread.currentThread();
        // The interactive shell handles Ctrl-C itself, and must exit on the other signals.
        if (!(thread instanceof VerbThread)) {
            for (Kind kind : Kind.values()) {
                previousHandlers.put(kind.name(), Signals.handle(kind.name(), () -> {
                    last = kind;
                    thread.interrupt();
                }));
            }
        }
    }

    String name() {
        return last.name();
    }

    /** Returns the exit code of a process that the last signal has terminated. */
    public int exit() {
        return 128 + last.number;
    }

    @Override
    public void close() {
        previousHandlers.forEach(Signals::install);
    }
}
