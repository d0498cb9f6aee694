package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has the snapshots deleted that nobody needs any more. A deletion that fails is reported, because
 * the files would slowly fill the disk, and is repeated as {@link RepairAttempts} allows.
 */
final class SnapshotRetention {
    private final SnapshotStore store;
    private final Worker worker;
    private final RepairAttempts attempts = new RepairAttempts();
    private List<Snapshot> kept = List.of();
    private boolean mustRepeat;
    private @Nullable String problem;

    SnapshotRetention(SnapshotStore store, Worker worker) {
        this.store = store;
        this.worker = worker;
    }

    /** Deletes all other snapshots, unless that has been done. Call this in each turn. */
    void keepOnly(List<Snapshot> needed, long now) {
        if (needed.equals(kept) && !(mustRepeat && attempts.isDue(now))) {
            return;
        }
        kept = needed;
        mustRepeat = false;
        worker.run(
                () -> {
                    store.retain(needed);
                    return needed;
                },
                _ -> {
                    attempts.reset();
                    problem = null;
                },
                failure -> {
                    attempts.made(now);
                    mustRepeat = true;
                    problem = "cannot delete old snapshots: " + FileProblem.reason(failure);
                });
    }

    /** Returns why the last deletion failed, or null if it succeeded. */
    @Nullable
    String problem() {
        return problem;
    }
}
