package io.raftctl.cli;

import io.raftctl.cli.output.ProgressBar;
import io.raftd.files.ByteMeters;
import io.raftd.text.Phrases;
import io.raftd.text.TerminalText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shows how far a verb has come, on standard error. On a terminal it redraws a bar in place.
 * Otherwise it prints a line every few seconds. A command line has one of these, and any other
 * output erases the bar, so only a verb that goes on to wait in silence must call {@link #giveWay}.
 */
public final class ProgressReporter implements ByteMeters {
    /** Takes the number of bytes so far, and the total, which may still grow. */
    public interface Transfer {
        void show(long doneBytes, long totalBytes);
    }

    /** How long a verb may be silent before work that is usually short shows its progress. */
    private static final Duration DELAY = Duration.ofSeconds(2);

    private static final Duration LINE_INTERVAL = Duration.ofSeconds(3);
    private static final Duration REDRAW_INTERVAL = Duration.ofMillis(100);
    /** A smaller pass shows nothing, so that a busy machine does not change what a script sees. */
    private static final long SMALL_BYTES = 1 << 20;

    private static final long SMALL_KEYS = 1000;
    private static final long SMALL_KEY_BYTES = 16 << 20;
    private static final int COLUMNS = 80;
    private static final String BACK = "\r";
    private static final String CLEAR_REST = "\033[K";

    private final Machine machine;
    private final PrintStream err;
    private final boolean terminal;
    private boolean silent;
    private boolean drawn;
    private @Nullable Deadline nextLine;
    private @Nullable Deadline due;

    ProgressReporter(Machine machine, PrintStream err, boolean terminal, boolean silent) {
        this.machine = machine;
        this.err = err;
        this.terminal = terminal;
        this.silent = silent;
    }

    /**
     * Shows that {@code done} of {@code total} units are complete, or erases the bar if all are. A
     * total of {@link #UNKNOWN} gets no bar.
     */
    public synchronized void show(long done, long total, String text) {
        if (silent || total != UNKNOWN && done >= total) {
            erase();
        } else if (terminal) {
            // A line that wraps cannot be redrawn, so a long description goes without the bar.
            String line = ProgressBar.of(done, total) + "  " + text;
            err.print(BACK
                    + TerminalText.escape(total > 0 && line.length() < COLUMNS ? line : text)
                    + CLEAR_REST);
            err.flush();
            drawn = true;
        } else if (nextLine == null || nextLine.isOver()) {
            err.println(TerminalText.escape(text));
            nextLine = Deadline.after(machine, LINE_INTERVAL);
        }
    }

    /** Works like {@link #show}, but only once the verb has printed nothing for two seconds. */
    public void showIfSlow(long done, long total, String text) {
        if (isDue()) {
            show(done, total, text);
        }
    }

    private synchronized boolean isDue() {
        boolean reached = due != null && due.isOver();
        if (reached || due == null) {
            due = Deadline.after(machine, reached ? REDRAW_INTERVAL : DELAY);
        }
        return reached;
    }

    /** Begins a pass over bytes, which is shown if it is slow. */
    @Override
    public LongConsumer begin(String activity, long totalBytes) {
        long[] done = {0};
        return bytes -> {
            long sum = done[0] += bytes;
            if (sum < SMALL_BYTES || !isDue()) {
                return;
            }
            if (sum <= totalBytes) {
                show(sum, totalBytes, activity + ": " + Phrases.sizeOf(sum, totalBytes));
            } else {
                show(sum, UNKNOWN, activity + ": " + Phrases.size(sum) + " so far");
            }
        };
    }

    /** Begins a pass over keys, which is shown if it is slow. The result takes each key. */
    public <K> Consumer<K> keys(String activity, long total, ToLongFunction<K> bytes) {
        long[] done = {0, 0};
        return key -> {
            long keys = ++done[0];
            done[1] += bytes.applyAsLong(key);
            if ((keys >= SMALL_KEYS || done[1] >= SMALL_KEY_BYTES) && isDue()) {
                show(keys, total, activity + " key " + keys + " of " + total);
            }
        };
    }

    /** Begins a transfer, which is shown at once, as in "168 of 390 MiB, about 12 s left". */
    public Transfer transfer(String activity) {
        long beganAt = machine.nanoTime();
        return (done, totalBytes) -> {
            double seconds = (machine.nanoTime() - beganAt) / 1e9 * (totalBytes - done) / done;
            String left = done == 0
                    ? ""
                    : ", about " + Phrases.duration(1000 * (long) Math.ceil(seconds)) + " left";
            if (done < totalBytes) {
                show(done, totalBytes, activity + ": " + Phrases.sizeOf(done, totalBytes) + left);
            }
        };
    }

    /** Erases the bar, so that other output can use the line, and starts the delay again. */
    public synchronized void giveWay() {
        due = null;
        erase();
    }

    private void erase() {
        if (drawn) {
            err.print(BACK + CLEAR_REST);
            err.flush();
            drawn = false;
        }
    }

    /** Erases the bar for good. */
    synchronized void stop() {
        silent = true;
        giveWay();
    }
}
