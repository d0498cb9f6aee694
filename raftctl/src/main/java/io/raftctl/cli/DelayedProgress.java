package io.raftctl.cli;

import io.raftd.files.ByteMeters;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of work that is usually short, once the verb has printed nothing else for two
 * seconds. Any other output erases the bar, so callers need not close it.
 */
public final class DelayedProgress implements ByteMeters {
    private static final Duration DELAY = Duration.ofSeconds(2);
    private static final int STEP_BYTES = 1 << 20;

    private final Machine machine;
    private final ProgressReporter reporter;
    private @Nullable Deadline due;

    DelayedProgress(Machine machine, ProgressReporter reporter) {
        this.machine = machine;
        this.reporter = reporter;
    }

    /** Works like {@link ProgressReporter#show}, after the delay. */
    public void show(long done, long total, String text) {
        if (due == null) {
            due = Deadline.after(machine, DELAY);
        } else if (due.isOver()) {
            reporter.show(done, total, text);
        }
    }

    @Override
    public LongConsumer begin(String activity, long totalBytes) {
        return new LongConsumer() {
            private long done;

            @Override
            public void accept(long bytes) {
                boolean further = (done + bytes) / STEP_BYTES > done / STEP_BYTES;
                done += bytes;
                if (further && done <= totalBytes) {
                    show(done, totalBytes, activity + ": " + Phrases.sizeOf(done, totalBytes));
                } else if (further) {
                    show(done, UNKNOWN, activity + ": " + Phrases.size(done) + " so far");
                }
            }
        };
    }

    /** Erases the bar, and starts the delay again. */
    void giveWay() {
        due = null;
        reporter.close();
    }
}
