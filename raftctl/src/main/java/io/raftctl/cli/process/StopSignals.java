package io.raftctl.cli.process;

import io.raftctl.cli.VerbThread;
import io.raftd.signals.Signals;

import java.io.Closeable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Handles the signals INT, TERM and HUP by interrupting the thread that created this object. The
 * object remembers which signal came last. If the thread is interrupted in another way, such as by
 * Ctrl-C in {@code raftctl shell}, the signal is taken to be INT.
 *
 * <p>USR1 and USR2 stop nothing. They are notices for the user's command, such as logrotate's
 * request to reopen a log, and are dropped while no command runs.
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
    private final Set<String> notices = ConcurrentHashMap.newKeySet();
    private volatile Kind last = Kind.INT;

    public StopSignals() {
        Thread thread = Thread.currentThread();
        // Install no handlers inside the interactive "raftctl shell". That shell handles Ctrl-C
        // itself, and TERM or HUP must still terminate it.
        if (!(thread instanceof VerbThread)) {
            for (Kind kind : Kind.values()) {
                previousHandlers.put(kind.name(), Signals.handle(kind.name(), () -> {
                    last = kind;
                    thread.interrupt();
                }));
            }
            for (String notice : List.of("USR1", "USR2")) {
                previousHandlers.put(notice, Signals.handle(notice, () -> notices.add(notice)));
            }
        }
    }

    /** Passes on each notice that has arrived since the last call. */
    void takeNotices(Consumer<String> receiver) {
        for (String notice : List.copyOf(notices)) {
            notices.remove(notice);
            receiver.accept(notice);
        }
    }

    void forgetNotices() {
        notices.clear();
    }

    String name() {
        return last.name();
    }

    /** Returns the conventional exit code for the last signal: 128 plus the signal's number. */
    public int exit() {
        return 128 + last.number;
    }

    @Override
    public void close() {
        previousHandlers.forEach(Signals::install);
    }
}
