package io.raftctl.etcd;

import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;

import java.util.function.Consumer;

/** Shows the progress of the passes of an import or an export. A short pass shows nothing. */
final class CopyProgress implements EtcdSnapshot.Progress, AutoCloseable {
    private static final int STEP_KEYS = 1000;
    private static final int STEP_BYTES = 16 << 20;

    private final ProgressReporter reporter;
    private long shownSteps;

    CopyProgress(Globals globals) {
        reporter = globals.progress();
    }

    @Override
    public void show(String activity, long done, long total) {
        if (reaches(done / STEP_BYTES)) {
            reporter.show(done, total, activity + ": " + Phrases.sizeOf(done, total));
        }
    }

    /** Returns what counts the keys of one pass. */
    Consumer<KeyValue> keys(String activity, long total) {
        return new Consumer<>() {
            private long keys;
            private long bytes;

            @Override
            public void accept(KeyValue item) {
                keys++;
                bytes += item.getValue().size();
                if (reaches(keys / STEP_KEYS + bytes / STEP_BYTES)) {
                    reporter.show(keys, total, activity + " key " + keys + " of " + total);
                }
            }
        };
    }

    private boolean reaches(long steps) {
        boolean further = steps > shownSteps;
        shownSteps = steps;
        return further;
    }

    @Override
    public void close() {
        reporter.close();
    }
}
