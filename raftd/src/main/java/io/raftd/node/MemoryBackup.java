package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.SnapshotPart;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Worker;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves backups straight from the memory of a node that has lost its files. Normally a client
 * makes a backup by downloading a snapshot file in parts, but such a node cannot store a snapshot.
 * So this class captures a read-only view of the state machine, and encodes each part of the
 * snapshot from that view when a client asks for it. It keeps one view at a time, and releases the
 * view when clients have stopped reading it or a client needs a newer one.
 */
final class MemoryBackup {
    private final SnapshotStore store;
    private final Worker worker;
    private final Raft raft;
    private final AppliedState machine;
    private final SnapshotWaiters waiting = new SnapshotWaiters();

    private @Nullable Held held;
    private boolean superseded;
    private int jobs;
    private long usedAt;
    private long turnAt;

    private record Held(StateMachine.View view, SnapshotStore.Unstored bytes) {}

    MemoryBackup(Ports ports, Raft raft, AppliedState machine) {
        store = ports.snapshots();
        worker = ports.worker(ports.background());
        this.raft = raft;
        this.machine = machine;
    }

    void take(Input.TakeSnapshot request, long now) {
        superseded = false;
        waiting.add(request, now);
    }

    /**
     * Stops serving the backup in memory: {@link #read} returns false until the next call of
     * {@link #take}. Call this when the node offers a client a snapshot on disk as its backup. That
     * snapshot may have the same index and term as the backup in memory but different bytes, and
     * the client must not get parts of both.
     */
    void supersede() {
        superseded = true;
    }

    void turn(long now) {
        turnAt = now;
        if (jobs > 0) {
            usedAt = now;
            return;
        }
        waiting.settleFor(machine.applied());
        if (held != null && waiting.anyAccepts(held.bytes.snapshot().index())) {
            usedAt = now;
            waiting.done(held.bytes.snapshot(), now);
        }
        boolean wanted = waiting.anyAccepts(Long.MAX_VALUE);
        if (held != null
                && (wanted || machine.isLoading() || now - usedAt >= SnapshotPins.DURATION)) {
            release(held);
        } else if (wanted && !machine.isLoading() && !machine.isWithinEntry()) {
            capture();
        }
    }

    private void capture() {
        Entry last = machine.last();
        Snapshot loaded = raft.snapshot();
        SnapshotPoint point =
                last != null ? raft.pointAt(last) : loaded == null ? null : loaded.point();
        if (point == null) {
            waiting.failed(-1, "nothing has been applied since the node started", turnAt);
            return;
        }
        StateMachine.View view = machine.state().viewOfMemory();
        run(() -> store.measure(point, view), bytes -> held = new Held(view, bytes), problem -> {
            view.close();
            waiting.failed(-1, problem, turnAt);
        });
    }

    private void release(Held old) {
        held = null;
        run(
                () -> {
                    old.bytes.close();
                    return old.view;
                },
                StateMachine.View::close,
                _ -> old.view.close());
    }

    /**
     * Handles a client's request for a part of the backup in memory, and returns true. The client
     * then gets the part, or a refusal if too many reads are in progress or the read fails. Returns
     * false and leaves the request to the caller if there is no backup in memory, if
     * {@link #supersede} has disabled it, or if the request names another snapshot or an invalid
     * offset.
     */
    boolean read(Input.ReadSnapshot request) {
        if (held == null || superseded) {
            return false;
        }
        SnapshotStore.Unstored bytes = held.bytes;
        Snapshot snapshot = bytes.snapshot();
        if (snapshot.index() != request.index()
                || snapshot.term() != request.term()
                || request.offset() < 0
                || request.offset() > snapshot.bytes()) {
            return false;
        }
        if (jobs >= SnapshotCoordinator.MAX_READS) {
            request.reply()
                    .refused(new Refusal(
                            Refusal.Reason.BUSY, jobs + " snapshot reads are already in progress"));
        } else {
            run(
                    () -> bytes.read(request.offset(), request.maxBytes()),
                    part -> request.reply().done(new SnapshotPart(snapshot, part)),
                    problem ->
                            request.reply().refused(new Refusal(Refusal.Reason.FAILED, problem)));
        }
        return true;
    }

    private <T> void run(Worker.Work<T> work, Consumer<T> done, Consumer<String> failed) {
        jobs++;
        worker.run(
                work,
                value -> {
                    jobs--;
                    done.accept(value);
                },
                failure -> {
                    jobs--;
                    failed.accept(
                            "cannot make a backup from memory: " + FileProblem.reason(failure));
                });
    }
}
