package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.node.port.Input;
import io.raftd.node.port.Input.ReadSnapshot;
import io.raftd.node.port.Input.TakeSnapshot;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.SnapshotPart;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a node's snapshot work on a background thread. The coordinator takes a snapshot when
 * the {@link SnapshotPolicy} or an operator asks. It also reads snapshots for peers and clients,
 * and installs snapshots from the leader. An I/O error aborts only the current attempt. The work is
 * tried again when the policy or the leader next asks for it.
 *
 * <p>This node may apply an entry before the entry is on its own disk, because the other nodes can
 * form a quorum and commit the entry without this node. However, a snapshot is written only after
 * its last entry is durable on this node. Otherwise a crash could leave a snapshot whose term is
 * newer than the node's stored term.
 */
final class SnapshotCoordinator {
    /**
     * The maximum number of snapshot reads that clients may have queued. The limit is low because
     * reads for peers wait in the same queue.
     */
    private static final int MAX_READS = 4;

    private final Ports ports;
    private final Raft raft;
    private final AppliedState machine;
    private final SnapshotPolicy policy;
    private final SnapshotPins pins = new SnapshotPins();

    /** For each peer, the snapshot from which it last got a chunk. */
    private final Map<ReplicaId, Snapshot> sent = new HashMap<>();

    private List<TakeSnapshot> waiting = new ArrayList<>();
    private int reads;
    private List<Snapshot> kept = List.of();
    private @Nullable View next;
    private boolean taking;

    /** Whether a snapshot is due, and waits for the end of a partly applied entry. */
    private boolean postponed;

    private long bytes;
    private long entries;
    private @Nullable Incoming incoming;

    /** The time of the last call of {@link #execute}, in ns. */
    private long turnAt;

    private @Nullable String problem;

    /**
     * A snapshot that is being received.
     *
     * @param since when the rate measurement began, in ns
     * @param before the number of bytes that had arrived at that time
     * @param bytes the number of bytes that have arrived by now
     */
    private record Incoming(Snapshot snapshot, long since, long before, long bytes) {
        Incoming with(long more) {
            return new Incoming(snapshot, since, before, more);
        }

        NodeStatus.SnapshotProgress status(long now) {
            long left = snapshot.bytes() - bytes;
            double msPerByte = (now - since) / 1e6 / (bytes - before);
            return new NodeStatus.SnapshotProgress(
                    snapshot, bytes, bytes > before ? (Long) (long) (left * msPerByte) : null);
        }
    }

    /**
     * An immutable view of the state that will be written as a snapshot, and the requests that wait
     * for that snapshot.
     */
    private record View(SnapshotPoint point, StateMachine.View state, List<TakeSnapshot> waiting) {}

    SnapshotCoordinator(Ports ports, Raft raft, AppliedState machine, SnapshotPolicy policy) {
        this.ports = ports;
        this.raft = raft;
        this.machine = machine;
        this.policy = policy;
    }

    /** Returns the progress of the snapshot being received, or null if there is none. */
    NodeStatus.@Nullable SnapshotProgress incoming() {
        return incoming == null ? null : incoming.status(turnAt);
    }

    /**
     * Returns why the last attempt to take or receive a snapshot failed, or null if that attempt
     * succeeded.
     */
    @Nullable
    String problem() {
        return problem;
    }

    void applied(Entry e) {
        entries++;
        bytes += e.length();
        if (postponed) {
            captureIfDue();
        }
    }

    /** Queues a request for a snapshot. The newest snapshot is reused if it is still up to date. */
    void take(TakeSnapshot request) {
        waiting.add(request);
    }

    /** Reads part of a snapshot for a client. */
    void read(ReadSnapshot request, long now) {
        Snapshot snapshot = find(request.index(), request.term(), now);
        if (snapshot == null) {
            refuse(request.reply(), Reason.NOT_FOUND, notHere(request));
        } else if (request.offset() < 0 || request.offset() > snapshot.bytes()) {
            String message = "byte " + request.offset() + " is not within 0 to " + snapshot.bytes()
                    + ", the end of " + snapshot;
            refuse(request.reply(), Reason.INVALID, message);
        } else if (reads >= MAX_READS) {
            refuse(request.reply(), Reason.BUSY, reads + " snapshot reads are already in progress");
        } else {
            pins.pin(snapshot, now);
            read(snapshot, request);
        }
    }

    /**
     * Reads a chunk for a peer. A peer that asks for offset 0 again may have found the snapshot
     * corrupt. In that case the local copy is verified first, so that a corrupt file is not resent
     * forever.
     */
    private void read(Ready.ChunkRead wanted) {
        Snapshot snapshot = wanted.snapshot();
        boolean again = snapshot.equals(sent.put(wanted.peer(), snapshot)) && wanted.offset() == 0;
        run(
                () -> {
                    if (again) {
                        ports.snapshots().verify(snapshot);
                    }
                    return ports.snapshots().read(snapshot, wanted.offset(), wanted.maxBytes());
                },
                read -> raft.chunkRead(wanted, read),
                failure -> raft.chunkRead(wanted, null));
    }

    private @Nullable Snapshot find(long index, long term, long now) {
        return needed(now).stream()
                .filter(s -> s.index() == index && s.term() == term)
                .findFirst()
                .orElse(null);
    }

    private String notHere(ReadSnapshot request) {
        Snapshot newest = raft.snapshot();
        return "this node has no snapshot at index " + request.index() + ", term " + request.term()
                + (newest == null ? "" : "; its newest is at index " + newest.index());
    }

    private void read(Snapshot snapshot, ReadSnapshot request) {
        reads++;
        run(
                () -> ports.snapshots().read(snapshot, request.offset(), request.maxBytes()),
                bytes -> {
                    reads--;
                    request.reply().done(new SnapshotPart(snapshot, bytes));
                },
                failure -> {
                    reads--;
                    refuse(
                            request.reply(),
                            Reason.FAILED,
                            "cannot read " + snapshot + ": " + FileProblem.reason(failure));
                });
    }

    private static void refuse(Reply<?> reply, Reason reason, String message) {
        reply.refused(new Refusal(reason, message));
    }

    void execute(Ready ready, long now) {
        turnAt = now;
        ready.chunkReads().forEach(this::read);
        if (ready.chunk() != null) {
            stage(ready.chunk());
        }
        List<Snapshot> needed = needed(now);
        if (!needed.equals(kept)) {
            kept = needed;
            run(
                    () -> {
                        ports.snapshots().retain(needed);
                        return needed;
                    },
                    done -> {},
                    failure -> kept = List.of());
        }
        settle();
        captureIfDue();
        if (next != null && next.point.index() <= raft.durableIndex()) {
            write(next);
            next = null;
        }
    }

    private void captureIfDue() {
        Snapshot newest = raft.snapshot();
        boolean due = policy.isDue(entries, bytes, newest == null ? 0 : newest.bytes());
        boolean wanted = !taking && next == null && (due || !waiting.isEmpty());
        postponed = wanted && machine.isWithinEntry();
        if (wanted && !postponed) {
            next = view();
        }
    }

    /** Returns the snapshots that must not be deleted, without duplicates. */
    private List<Snapshot> needed(long now) {
        List<Snapshot> needed = pins.pinned(now);
        raft.snapshotsInUse().forEach(used -> addOnce(used, needed));
        Snapshot newest = raft.snapshot();
        if (newest != null) {
            addOnce(newest, needed);
        }
        return needed;
    }

    private static void addOnce(Snapshot snapshot, List<Snapshot> to) {
        if (!to.contains(snapshot)) {
            to.add(snapshot);
        }
    }

    /** Answers the waiting requests for which the newest snapshot is recent enough. */
    private void settle() {
        Snapshot newest = raft.snapshot();
        if (newest != null && !waiting.isEmpty()) {
            waiting.stream()
                    .filter(request -> request.enough() <= newest.index())
                    .forEach(request -> request.reply().done(newest));
            waiting.removeIf(request -> request.enough() <= newest.index());
        }
    }

    /**
     * Captures the state for a new snapshot. If nothing new has been applied, answers the waiting
     * requests and returns null.
     */
    private @Nullable View view() {
        List<TakeSnapshot> requests = waiting;
        waiting = new ArrayList<>();
        Entry last = machine.last();
        Snapshot newest = raft.snapshot();
        if (last == null || newest != null && newest.index() == last.index()) {
            requests.forEach(request -> answer(request.reply(), newest));
            return null;
        }
        entries = 0;
        bytes = 0;
        return new View(raft.pointAt(last), machine.state().view(), requests);
    }

    private void write(View view) {
        taking = true;
        run(
                () -> ports.snapshots().write(view.point, view.state),
                taken -> {
                    taking = false;
                    problem = null;
                    long keptBytes = policy.keptBytes(taken.bytes());
                    raft.snapshotTaken(
                            taken, ports.storage().indexBefore(taken.index(), keptBytes));
                    view.waiting.forEach(request -> request.reply().done(taken));
                },
                failure -> {
                    taking = false;
                    failed("cannot take a snapshot", failure);
                    view.waiting.forEach(request ->
                            refuse(request.reply(), Reason.FAILED, String.valueOf(problem)));
                });
    }

    private static void answer(Reply<Snapshot> reply, @Nullable Snapshot newest) {
        if (newest == null) {
            refuse(reply, Reason.FAILED, "nothing has been applied since the node started");
        } else {
            reply.done(newest);
        }
    }

    private void stage(Ready.Chunk chunk) {
        Snapshot snapshot = chunk.snapshot();
        StateMachine reader = machine.state();
        run(
                () -> receive(chunk, reader),
                staged -> {
                    incoming = incoming != null && incoming.snapshot.equals(snapshot)
                            ? incoming.with(staged.bytes)
                            : new Incoming(snapshot, turnAt, staged.bytes, staged.bytes);
                    if (staged.state == null) {
                        raft.staged(snapshot, staged.bytes);
                    } else {
                        installed(snapshot, staged.state);
                    }
                },
                failure -> {
                    failed("cannot receive " + snapshot, failure);
                    raft.staged(snapshot, -1);
                });
    }

    /**
     * The number of bytes received. {@code state} is set once the snapshot is complete and valid.
     */
    private record Staged(long bytes, @Nullable StateMachine state) {}

    private Staged receive(Ready.Chunk chunk, StateMachine reader) throws IOException {
        SnapshotStore snapshots = ports.snapshots();
        Snapshot snapshot = chunk.snapshot();
        long received = chunk.bytes().length == 0
                ? snapshots.staged(snapshot)
                : snapshots.stage(snapshot, chunk.offset(), chunk.bytes());
        if (received < snapshot.bytes()) {
            return new Staged(received, null);
        }
        StateMachine state = snapshots.install(snapshot, reader);
        return new Staged(state == null ? 0 : received, state);
    }

    private void installed(Snapshot snapshot, StateMachine state) {
        incoming = null;
        problem = null;
        if (raft.install(snapshot)) {
            machine.replace(state, snapshot.index());
            entries = 0;
            bytes = 0;
        }
    }

    private void failed(String what, IOException failure) {
        problem = what + ": " + FileProblem.reason(failure);
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    /**
     * Runs {@code work} in the background, and then calls {@code done} on the event loop. After an
     * IOException, calls {@code failed} instead. Any other exception is rethrown on the event loop
     * and stops the node.
     */
    private <T> void run(Work<T> work, Consumer<T> done, Consumer<IOException> failed) {
        ports.background().execute(() -> {
            Runnable effect;
            try {
                T value = work.run();
                effect = () -> done.accept(value);
            } catch (IOException e) {
                effect = () -> failed.accept(e);
            } catch (RuntimeException e) {
                effect = () -> {
                    throw e;
                };
            }
            ports.completions().accept(new Input.Completed(effect));
        });
    }
}
