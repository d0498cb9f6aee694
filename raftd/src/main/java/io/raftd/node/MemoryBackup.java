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
 * Serves backups straight from the memory of a node that cannot store a snapshot, because it has
 * lost its files. It captures a read-only view of the state machine, and encodes the parts of a
 * snapshot from that view as clients ask for them. It keeps one such view at a time, for as long as
 * clients read it.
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
     * Makes {@link #read} decline all requests until a client next asks for a backup from memory
     * ({@link #take}). Call this when a backup is served from a snapshot on disk instead. That
     * snapshot may have the same index as the backup in memory but different bytes, so a client
     * must not get parts of both.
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
                problem -> old.view.close());
    }

    /**
     * Answers a request for a part of the backup in memory, and returns true. Returns false without
     * answering if there is no such backup, or if the request is for another snapshot or an invalid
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
