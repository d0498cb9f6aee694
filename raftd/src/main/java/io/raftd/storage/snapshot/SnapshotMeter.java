package io.raftd.storage.snapshot;

import static java.util.Objects.requireNonNull;

import io.raftd.names.SnapshotStep;
import io.raftd.node.port.SnapshotWork;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counts the bytes of the passes over snapshot files. Any thread may read the counts. */
final class SnapshotMeter {
    private final AtomicLong bytes = new AtomicLong();
    private volatile @Nullable SnapshotWork work;

    void begin(SnapshotStep step, long totalBytes) {
        work = new SnapshotWork(step, 0, totalBytes);
    }

    void count(long more) {
        SnapshotWork before = requireNonNull(work);
        long done = before.doneBytes() + more;
        work = new SnapshotWork(before.step(), done, Math.max(done, before.totalBytes()));
        bytes.addAndGet(more);
    }

    void end() {
        work = null;
    }

    /** Returns the pass in progress, or null. */
    @Nullable
    SnapshotWork work() {
        return work;
    }

    /** Returns the bytes of all passes so far. */
    long bytes() {
        return bytes.get();
    }
}
