package io.raftctl.backup;

import io.raftctl.cli.ProgressReporter;
import io.raftd.text.Phrases;

/** Shows the progress of a transfer, such as "168 of 390 MiB, about 12 s left". */
public final class TransferMeter {
    private final ProgressReporter progress;
    private final String activity;
    private long firstBytes = Long.MAX_VALUE;
    private long firstAt;

    public TransferMeter(ProgressReporter progress, String activity) {
        this.progress = progress;
        this.activity = activity;
    }

    /**
     * Starts measuring the transfer rate. {@code done} is the number of bytes transferred so far.
     */
    public void start(long done) {
        firstBytes = done;
        firstAt = System.nanoTime();
    }

    /** Shows the progress, unless the transfer is complete. */
    public void show(long done, long total) {
        if (done < firstBytes) {
            start(done);
        }
        String text = activity + ": " + Phrases.sizeOf(done, total);
        if (done > firstBytes) {
            double seconds =
                    (System.nanoTime() - firstAt) / 1e9 * (total - done) / (done - firstBytes);
            text += ", about " + Phrases.duration(1000 * (long) Math.ceil(seconds)) + " left";
        }
        if (done < total) {
            progress.show(done, total, text);
        }
    }
}
