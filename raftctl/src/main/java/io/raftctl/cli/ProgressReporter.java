package io.raftctl.cli;

import io.raftctl.output.ProgressBar;
import io.raftd.text.TerminalText;

import java.io.Closeable;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of a long operation on standard error. On a terminal it redraws a bar in
 * place. Otherwise it prints a line every few seconds. A silent reporter prints nothing.
 */
public final class ProgressReporter implements Closeable {
    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(3);
    private static final int COLUMNS = 80;
    private static final String BACK = "\r";
    private static final String CLEAR_REST = "\033[K";

    private final PrintStream err;
    private final boolean terminal;
    private final boolean silent;
    private final Runnable beforeShowing;
    private long nextLineAt = Long.MIN_VALUE;
    private boolean begun;
    private boolean stopped;

    ProgressReporter(PrintStream err, boolean terminal, boolean silent, Runnable beforeShowing) {
        this.beforeShowing = beforeShowing;
        this.err = err;
        this.terminal = terminal;
        this.silent = silent;
    }

    /**
     * Shows that {@code done} of {@code total} units are complete, together with a description. A
     * total of 0 is unknown, and gets no bar.
     */
    public void show(long done, long total, String text) {
        if (silent) {
            return;
        }
        beforeShowing.run();
        draw(done, total, text);
    }

    private synchronized void draw(long done, long total, String text) {
        if (stopped) {
            return;
        }
        long now = System.nanoTime();
        if (terminal) {
            // A line that wraps cannot be redrawn, so a long description goes without the bar.
            String line = ProgressBar.of(done, total) + "  " + text;
            err.print(BACK
                    + TerminalText.escape(total > 0 && line.length() < COLUMNS ? line : text)
                    + CLEAR_REST);
            err.flush();
        } else if (!begun || now - nextLineAt >= 0) {
            err.println(TerminalText.escape(text));
            nextLineAt = now + INTERVAL;
        }
        begun = true;
    }

    /** Erases the bar for good. Any thread may call this. */
    synchronized void stop() {
        stopped = true;
        close();
    }

    /** Erases the bar, so that other output can use the line. */
    @Override
    public synchronized void close() {
        if (begun && terminal) {
            err.print(BACK + CLEAR_REST);
            err.flush();
        }
        begun = false;
    }
}
