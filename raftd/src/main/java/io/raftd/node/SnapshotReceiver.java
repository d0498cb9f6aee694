package io.raftd.node;

import static java.util.Objects.requireNonNull;

import io.raftd.files.FileProblem;
import io.raftd.names.TransferResult;
import io.raftd.node.port.Ports;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.Worker;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Snapshot;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of a snapshot transfer. It stores and verifies the chunks of the file, then
 * stores those of the history that follows it, and at last makes the snapshot durable. A node that
 * has applied nothing also builds the new state as the chunks arrive. Any other node keeps its old
 * state until the end, and its heap may not hold both.
 *
 * <p>For a {@link FileUpload}, the leader's chunks are empty, and the bytes are found in the file.
 */
final class SnapshotReceiver {
    /** Failures that are further apart than this, in ns, are unrelated. */
    private static final long SERIES_GAP = 20_000_000_000L;

    /** How long a failure stays news, in ns. */
    private static final long RECENT = 1_000_000_000L;

    private final SnapshotStore snapshots;
    private final Worker worker;
    private final Raft raft;
    private final FileUpload upload;
    private final Consumer<Snapshot> stored;
    private final Consumer<String> problems;
    private @Nullable Incoming incoming;
    private @Nullable Failures failures;

    /** A snapshot that the heap cannot hold. It is not examined again. */
    private @Nullable TooLarge tooLarge;

    /** The snapshot of the latest transfer. */
    private @Nullable Snapshot latest;

    private boolean installed;
    private int restarts;

    /** Whether a chunk is being stored, or waits for the thread. */
    private boolean storing;

    /** The index of the entry whose application ends the store's check, or MAX_VALUE for none. */
    private long checkUntil = Long.MAX_VALUE;

    /**
     * A snapshot that is being received.
     *
     * @param term the term of its sender. The histories of two senders do not join up.
     * @param since when the rate measurement began, in ns
     * @param before the number of bytes that had arrived at that time
     * @param bytes the number of bytes that have arrived by now, including those of the history
     */
    private record Incoming(Snapshot snapshot, long term, long since, long before, long bytes) {
        Incoming with(long more) {
            return new Incoming(snapshot, term, since, before, more);
        }

        NodeStatus.SnapshotProgress status(long now) {
            long left = Math.max(0, snapshot.bytes() - bytes);
            double msPerByte = (now - since) / 1e6 / (bytes - before);
            return new NodeStatus.SnapshotProgress(
                    snapshot,
                    bytes,
                    bytes + left,
                    bytes > before && left > 0 ? (Long) (long) (left * msPerByte) : null);
        }
    }

    private record TooLarge(Snapshot snapshot, IOException cause) {}

    /** A series of failed attempts, with the times of the first and the last in ns. */
    private record Failures(String problem, long first, long last) {}

    /** The number of bytes received, and whether the snapshot is complete, valid and durable. */
    private record Staged(long bytes, boolean stored) {}

    SnapshotReceiver(
            Ports ports,
            Raft raft,
            FileUpload upload,
            Consumer<Snapshot> stored,
            Consumer<String> problems) {
        snapshots = ports.snapshots();
        worker = ports.worker(ports.background());
        this.raft = raft;
        this.upload = upload;
        this.stored = stored;
        this.problems = problems;
    }

    /** Returns the progress of the snapshot being received, or null if there is none. */
    NodeStatus.@Nullable SnapshotProgress progress(long now) {
        return incoming == null ? null : incoming.status(now);
    }

    boolean isStoring() {
        return storing;
    }

    boolean isReceiving() {
        return latest != null && latest.index() > raft.commit();
    }

    /**
     * Returns what has become of the latest transfer, or null if there was none.
     *
     * @param work the node's pass over any snapshot file, or null
     */
    NodeStatus.@Nullable TransferReport report(boolean loading, @Nullable SnapshotWork work) {
        if (latest == null) {
            return null;
        }
        if (loading || isReceiving()) {
            return new NodeStatus.TransferReport(
                    latest.index(), null, loading || storing ? work : null, restarts);
        }
        TransferResult result = installed ? TransferResult.INSTALLED : TransferResult.OVERTAKEN;
        return new NodeStatus.TransferReport(latest.index(), result, null, restarts);
    }

    /** Notes that the node has adopted the snapshot that was just stored. */
    void installed() {
        installed = true;
    }

    /** Frees the new state once the old one needs the heap, and a check once it is overtaken. */
    void applied(Entry e) {
        if (e.index() >= checkUntil) {
            checkUntil = Long.MAX_VALUE;
            worker.thread().execute(snapshots::endCheck);
        }
    }

    /** Returns why attempts keep failing although the disk had time to make space, or "". */
    String obstacle(long now) {
        return failures != null
                        && failures.last - failures.first >= DiskPressure.GRACE
                        && now - failures.last < RECENT
                ? failures.problem
                : "";
    }

    private void failed(String problem, long now) {
        boolean again = failures != null && now - failures.last < SERIES_GAP;
        failures = new Failures(problem, again ? requireNonNull(failures).first : now, now);
        problems.accept(problem);
        raft.staged(-1);
    }

    void stage(Ready.Chunk chunk, AppliedState own, LongSupplier clock) {
        Snapshot snapshot = chunk.snapshot();
        latest = snapshot;
        installed = false;
        if (tooLarge != null && snapshot.equals(tooLarge.snapshot)) {
            upload.failed(snapshot, tooLarge.cause);
            failed(requireNonNull(failures).problem, clock.getAsLong());
            return;
        }
        long term = raft.term();
        Incoming sofar =
                incoming != null && incoming.snapshot.equals(snapshot) && incoming.term == term
                        ? incoming
                        : null;
        long historyBytes = sofar == null ? 0 : Math.max(0, sofar.bytes - snapshot.bytes());
        StateMachine reader = own.state();
        boolean wasRight = chunk.priorDigest() != 0 && chunk.priorDigest() == own.appliedDigest();
        boolean keep = own.applied() == 0;
        checkUntil = keep ? 1 : snapshot.index();
        storing = true;
        worker.run(
                () -> receive(chunk, historyBytes, reader, wasRight, keep),
                staged -> {
                    storing = false;
                    if (staged.stored) {
                        incoming = null;
                        failures = null;
                        tooLarge = null;
                        stored.accept(snapshot);
                        return;
                    }
                    upload.found(snapshot, staged.bytes);
                    restarts += incoming != null && staged.bytes < incoming.bytes ? 1 : 0;
                    incoming = sofar == null
                            ? new Incoming(
                                    snapshot, term, clock.getAsLong(), staged.bytes, staged.bytes)
                            : sofar.with(staged.bytes);
                    raft.staged(staged.bytes);
                },
                failure -> {
                    storing = false;
                    worker.thread().execute(snapshots::endCheck);
                    upload.failed(snapshot, failure);
                    tooLarge = failure.getCause() instanceof StateTooLarge
                            ? new TooLarge(snapshot, failure)
                            : null;
                    failed(
                            "cannot receive " + snapshot + ": " + FileProblem.reason(failure),
                            clock.getAsLong());
                });
    }

    private Staged receive(
            Ready.Chunk chunk,
            long historyBytes,
            StateMachine reader,
            boolean wasRight,
            boolean keep)
            throws IOException {
        Snapshot snapshot = chunk.snapshot();
        long received = snapshots.staged(snapshot);
        if (chunk.bytes().length > 0
                && chunk.offset() <= Math.min(received, snapshot.bytes() - 1)) {
            received = snapshots.stage(snapshot, chunk.offset(), chunk.bytes());
        }
        if (received > 0) {
            snapshots.check(snapshot, reader, keep);
        }
        if (received < snapshot.bytes()) {
            return new Staged(received, false);
        }
        if (snapshot.isFollowedByHistory() && chunk.offset() != received + historyBytes) {
            return new Staged(received + historyBytes, false);
        }
        if (snapshot.isFollowedByHistory()
                && chunk.bytes().length > 0
                && snapshots.stageHistory(snapshot, historyBytes, chunk.bytes())) {
            return new Staged(chunk.offset() + chunk.bytes().length, false);
        }
        try {
            return new Staged(0, snapshots.install(snapshot, reader, wasRight));
        } catch (StateTooLarge e) {
            throw new IOException(e.getMessage(), e);
        } catch (StorageFailure failure) {
            if (!failure.isFull()) {
                throw failure;
            }
            throw new IOException(failure.advice().problem(), failure);
        }
    }
}
