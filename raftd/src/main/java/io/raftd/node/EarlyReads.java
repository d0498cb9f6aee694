package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Input.ReadSnapshot;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.SnapshotPart;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;

import org.jspecify.annotations.Nullable;

/**
 * Lets clients read a snapshot while the node writes it, so that the writing and the download of a
 * backup overlap.
 *
 * <p>The reads follow the growing file on another thread. The writer never waits for them, so a
 * slow or hung client neither delays the snapshot nor keeps its view of the state in memory. A
 * client learns the size and the digest only from a read of the finished snapshot, so it cannot
 * mistake an abandoned one for a backup.
 */
final class EarlyReads {
    /** A smaller snapshot is finished before a client would have asked twice for its bytes. */
    static final long MIN_BYTES = 8 << 20;

    private final SnapshotStore store;
    private final Worker worker;
    private final SnapshotWaiters waiting;
    private @Nullable Snapshot unfinished;
    private int reads;

    EarlyReads(Ports ports, SnapshotWaiters waiting) {
        store = ports.snapshots();
        worker = ports.worker(ports.historyReads());
        this.waiting = waiting;
    }

    /**
     * Notes that the node begins to write a snapshot. One that replaces the damaged file of the
     * {@code newest} is not offered, because a read could not say which of the two it means.
     */
    void begin(SnapshotPoint point, long estimatedBytes, @Nullable Snapshot newest) {
        boolean offered =
                estimatedBytes >= MIN_BYTES && (newest == null || newest.index() < point.index());
        unfinished = offered ? new Snapshot(point, estimatedBytes, "") : null;
        offer();
    }

    /** Notes that the snapshot is stored or has failed. */
    void end() {
        unfinished = null;
    }

    /** Answers the waiting requests that accept the unfinished snapshot, if there is one. */
    void offer() {
        if (unfinished != null) {
            waiting.begun(unfinished);
        }
    }

    /** Answers a read of the unfinished snapshot. Returns false if it asks for anything else. */
    boolean read(ReadSnapshot request) {
        Snapshot snapshot = unfinished;
        if (snapshot == null
                || snapshot.index() != request.index()
                || snapshot.term() != request.term()) {
            return false;
        }
        if (request.offset() < 0) {
            refuse(
                    request,
                    Reason.INVALID,
                    "byte " + request.offset() + " is beyond the end of " + snapshot);
        } else if (reads >= SnapshotCoordinator.MAX_READS) {
            refuse(request, Reason.BUSY, reads + " snapshot reads are already in progress");
        } else {
            reads++;
            worker.run(
                    () -> store.readUnfinished(
                            snapshot.point(), request.offset(), request.maxBytes()),
                    bytes -> {
                        reads--;
                        request.reply().done(new SnapshotPart(snapshot, bytes));
                    },
                    failure -> {
                        reads--;
                        refuse(
                                request,
                                Reason.FAILED,
                                "cannot read " + snapshot + ": " + FileProblem.reason(failure));
                    });
        }
        return true;
    }

    private static void refuse(ReadSnapshot request, Reason reason, String message) {
        request.reply().refused(new Refusal(reason, message));
    }
}
