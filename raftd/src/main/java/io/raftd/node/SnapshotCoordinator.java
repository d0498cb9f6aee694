package io.raftd.node;

import io.raftd.files.FileProblem;
import io.raftd.names.SnapshotStep;
import io.raftd.node.port.Input.ReadSnapshot;
import io.raftd.node.port.Input.TakeSnapshot;
import io.raftd.node.port.MissingChanges;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.SnapshotPart;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Worker;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a node's snapshot work on a background thread. The coordinator takes a snapshot when
 * the {@link SnapshotPolicy} or an operator asks. It also reads snapshots for peers and clients,
 * and installs snapshots from the leader. An I/O error aborts only the current attempt. The work is
 * tried again when the policy or the leader next asks for it. A snapshot that turns out to be
 * damaged is rewritten.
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
    static final int MAX_READS = 4;

    /** The pause after a failure before a snapshot that nobody waits for is tried again, in ns. */
    private static final long RETRY_PAUSE = 5_000_000_000L;

    private final Ports ports;
    private final Raft raft;
    private final AppliedState machine;
    private final SnapshotPolicy policy;
    private final SnapshotSchedule schedule;
    private final Worker worker;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final FileUpload upload;
    private final SnapshotRetention retention;
    private final SnapshotPins pins = new SnapshotPins();
    private final SnapshotDamage damage = new SnapshotDamage();

    private final SnapshotWaiters waiting = new SnapshotWaiters();
    private final EarlyReads early;
    private int reads;
    private @Nullable View next;
    private @Nullable View taking;
    private boolean verifying;

    /** The snapshot that is to be verified although nobody waits for it. */
    private @Nullable Snapshot doubted;

    /** Whether a snapshot is due, and waits for the end of a partly applied entry. */
    private boolean postponed;

    /** The time of the last call of {@link #execute}, in ns. */
    private long turnAt;

    private @Nullable String problem;

    /** When the last attempt to take a snapshot failed, in ns, or null if it did not. */
    private @Nullable Long failedAt;

    private long requiredIndex;

    /** The index that a snapshot must reach, because the node could not start without it. */
    private long neededToStart;

    private long failures;
    private boolean missesChanges;

    /** An immutable view of the state that will be written as a snapshot. */
    private record View(SnapshotPoint point, StateMachine.View state) {}

    SnapshotCoordinator(
            Ports ports,
            Raft raft,
            AppliedState machine,
            SnapshotPolicy policy,
            FileUpload upload) {
        this.upload = upload;
        this.ports = ports;
        this.raft = raft;
        this.machine = machine;
        this.policy = policy;
        schedule = new SnapshotSchedule(policy);
        worker = ports.worker(ports.background());
        retention = new SnapshotRetention(ports.snapshots(), worker);
        early = new EarlyReads(ports, waiting);
        sender = new SnapshotSender(ports, raft, damage);
        receiver = new SnapshotReceiver(ports, raft, upload, this::install, why -> problem = why);
    }

    /**
     * Returns why the last attempt to take or receive a snapshot failed, or null if that attempt
     * succeeded.
     */
    @Nullable
    String problem() {
        return problem;
    }

    /** Returns why the last attempt to delete old snapshots failed, or null if it succeeded. */
    @Nullable
    String deletionProblem() {
        return retention.problem();
    }

    /** Returns why no snapshot could be taken a moment ago, or null. */
    @Nullable
    String recentFailure() {
        return failedAt != null && turnAt - failedAt < RETRY_PAUSE ? problem : null;
    }

    /** Returns whether the last attempt to take a snapshot failed, and none has arrived since. */
    boolean hasFailed() {
        return failedAt != null;
    }

    /** Returns how many attempts to take a snapshot have failed. */
    long failures() {
        return failures;
    }

    /** Returns whether the last of those failures was for {@link MissingChanges}. */
    boolean missesChanges() {
        return missesChanges;
    }

    /** Has a snapshot taken at full speed, unless the newest reaches this index. */
    void requireToStart(long index) {
        neededToStart = Math.max(neededToStart, index);
        damage.hurry();
    }

    /** Has a snapshot replaced whose file is lost. */
    void replace(Snapshot lost) {
        requireToStart(lost.index());
        if (lost.equals(raft.snapshot())) {
            damage.found(lost, "");
        }
    }

    /** Returns whether the node's next start needs a snapshot that is yet to be written. */
    boolean isNeededToStart() {
        return damage.covers(raft.snapshot()) || neededToStart > Math.max(0, storedIndex());
    }

    /** Has the newest snapshot verified, and replaced if it is damaged. */
    void doubt() {
        doubted = raft.snapshot();
    }

    boolean isInDoubt() {
        return doubted != null && doubted.equals(raft.snapshot()) && !damage.covers(doubted);
    }

    /** Returns whether a chunk is being stored, or a received snapshot verified. */
    boolean isStoring() {
        return receiver.isStoring();
    }

    SnapshotDamage damage() {
        return damage;
    }

    NodeStatus.Snapshots status() {
        NodeStatus.SnapshotProgress incoming = receiver.progress(turnAt);
        return new NodeStatus.Snapshots(
                raft.snapshot(),
                incoming == null || incoming.snapshot().index() <= raft.commit() ? null : incoming,
                work(),
                sender.isWaiting() || raft.snapshotOwed() > 0,
                receiver.report(machine.isLoading(), work()),
                damage.alarm(turnAt),
                receiver.obstacle(turnAt));
    }

    /** A load counts from the moment at which the old state is dropped. */
    private @Nullable SnapshotWork work() {
        SnapshotWork work = ports.snapshots().work();
        Snapshot newest = raft.snapshot();
        return work == null && newest != null && machine.isLoading()
                ? new SnapshotWork(SnapshotStep.LOADING, 0, newest.bytes())
                : work;
    }

    /** Returns the progress of the transfer to a peer, or null if there is none. */
    NodeStatus.@Nullable SnapshotProgress progress(PeerView peer) {
        return sender.progress(peer);
    }

    void applied(Entry e) {
        schedule.applied(e, turnAt);
        receiver.applied(e);
        if (ForcedInstall.isBarrier(e)) {
            raft.barrierApplied(e.index(), machine.digestBeforeBarrier());
        }
        if (postponed) {
            captureIfDue();
        }
    }

    /** Queues a request for a snapshot. The newest snapshot is reused if it is still up to date. */
    void take(TakeSnapshot request) {
        waiting.add(request, turnAt);
        early.offer();
    }

    /** Asks for a snapshot that includes an index, in place of the last call's. 0 asks for none. */
    void require(long index) {
        requiredIndex = index;
    }

    /** Gives up the older snapshots that clients are reading. */
    void unpin() {
        pins.clear();
    }

    /** Reads part of a snapshot for a client. */
    void read(ReadSnapshot request, long now) {
        Snapshot snapshot = find(request.index(), request.term(), now);
        if (snapshot == null) {
            if (!early.read(request)) {
                refuse(request.reply(), Reason.NOT_FOUND, notHere(request));
            }
        } else if (request.offset() < 0 || request.offset() > snapshot.bytes()) {
            String message = "byte " + request.offset() + " is outside " + snapshot + ", which has "
                    + snapshot.bytes() + " bytes";
            refuse(request.reply(), Reason.INVALID, message);
        } else if (reads >= MAX_READS) {
            // The reads may wait for a new snapshot, which would then replace this one.
            pins.pin(snapshot, now);
            refuse(request.reply(), Reason.BUSY, reads + " snapshot reads are already in progress");
        } else {
            pins.pin(snapshot, now);
            read(snapshot, request);
        }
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
        worker.run(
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

    /** Call this when a node without a cluster has bootstrapped or joined one. */
    void entered(UUID cluster) {
        upload.discardForeign(cluster, why -> problem = why);
    }

    private static void refuse(Reply<?> reply, Reason reason, String message) {
        reply.refused(new Refusal(reason, message));
    }

    void execute(Ready ready, long now) {
        turnAt = now;
        sender.resume();
        ready.chunkReads().forEach(sender::read);
        if (ready.chunk() != null && machine.isLoading()) {
            // The load rearranges the history's files. The leader sends the chunk again.
            raft.staged(-1);
        } else if (ready.chunk() != null && upload.excludes(ready.chunk().snapshot())) {
            raft.staged(-1);
        } else if (ready.chunk() != null) {
            receiver.stage(ready.chunk(), machine, () -> turnAt);
        }
        retention.keepOnly(needed(now), now);
        captureIfDue();
        verifyIfWanted();
        if (next != null && next.point.index() <= raft.durableIndex() && next.state.isReady()) {
            write(next);
            next = null;
        }
        if (taking != null && isNeededToStart()) {
            taking.state.hurry();
        }
    }

    private void captureIfDue() {
        Snapshot newest = raft.snapshot();
        long newestBytes = newest == null ? 0 : newest.bytes();
        boolean due = schedule.isDue(newestBytes)
                || schedule.isOpportune(newestBytes, turnAt) && canAffordEarlySnapshot();
        boolean wanted = taking == null
                && next == null
                && !machine.isLoading()
                && (due || waiting.anyNeedsMoreThan(storedIndex()) || isOwed(newest));
        postponed = wanted && machine.isWithinEntry();
        if (wanted && !postponed) {
            next = view();
        }
    }

    /** A transfer would have to wait for the write. */
    private boolean canAffordEarlySnapshot() {
        return raft.snapshotsInUse().isEmpty()
                && !receiver.isReceiving()
                && ports.space().plan(machine.state().storedBytes()).affordsExtraSnapshot();
    }

    /** Returns whether damage, a forced install or lack of space calls for a new snapshot. */
    private boolean isOwed(@Nullable Snapshot newest) {
        long index =
                neededToStart > Math.max(0, storedIndex()) ? neededToStart : raft.snapshotOwed();
        if (index == 0 && requiredIndex > (newest == null ? 0 : newest.index())) {
            index = requiredIndex;
        }
        return !damage.pauses(turnAt)
                && (damage.covers(newest) || index > 0 && machine.applied() >= index)
                && recentFailure() == null;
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

    /** Returns the index of the newest snapshot, or -1 if there is none or it is damaged. */
    private long storedIndex() {
        Snapshot newest = raft.snapshot();
        return newest == null || damage.covers(newest) ? -1 : newest.index();
    }

    /**
     * Verifies the stored snapshot once for all who accept it, unless a new one is being written.
     * If it is damaged, they wait for its replacement.
     */
    private void verifyIfWanted() {
        Snapshot stored = raft.snapshot();
        if (stored == null
                || verifying
                || taking != null
                || !isInDoubt() && !waiting.anyAccepts(storedIndex())) {
            return;
        }
        verifying = true;
        worker.run(
                () -> {
                    ports.snapshots().verify(stored);
                    return stored;
                },
                intact -> {
                    verifying = false;
                    doubted = intact.equals(doubted) ? null : doubted;
                    waiting.done(intact, turnAt);
                },
                failure -> {
                    verifying = false;
                    sender.failed(stored, failure);
                });
    }

    /** Captures the state for a new snapshot. Returns null if there is nothing new to write. */
    private @Nullable View view() {
        waiting.settleFor(machine.applied());
        Entry last = machine.last();
        Snapshot newest = raft.snapshot();
        if (newest != null && (last == null || newest.index() == last.index())) {
            return damage.covers(newest)
                    ? new View(newest.point(), machine.state().view())
                    : null;
        }
        if (last == null) {
            waiting.failed(
                    storedIndex(), "nothing has been applied since the node started", turnAt);
            return null;
        }
        schedule.covered();
        return new View(raft.pointAt(last), machine.state().view());
    }

    private void write(View view) {
        taking = view;
        early.begin(view.point, view.state.estimatedBytes(), raft.snapshot());
        worker.run(
                () -> ports.snapshots().write(view.point, view.state),
                taken -> {
                    early.end();
                    taking = null;
                    view.state.close();
                    problem = null;
                    failedAt = null;
                    raft.snapshotRewritten(taken);
                    damage.replaced(turnAt);
                    long keptBytes = policy.keptBytes(taken.bytes());
                    raft.snapshotTaken(taken, ports.space().indexBefore(taken.index(), keptBytes));
                    waiting.done(taken, turnAt);
                },
                failure -> {
                    early.end();
                    taking = null;
                    failures++;
                    missesChanges = failure instanceof MissingChanges;
                    view.state.close();
                    problem = "cannot take a snapshot: " + FileProblem.reason(failure);
                    failedAt = turnAt;
                    waiting.failed(storedIndex(), problem, turnAt);
                });
    }

    /** Drops the old state before it loads the new one, so that the heap never holds both. */
    private void install(Snapshot snapshot) {
        problem = null;
        if (!raft.install(snapshot)) {
            return;
        }
        failedAt = null;
        receiver.installed();
        damage.replaced(turnAt);
        schedule.covered();
        if (next != null) {
            next.state.close();
            next = null;
        }
        StateMachine reader = machine.state();
        machine.discard(
                snapshot.index(),
                () -> worker.run(
                        () -> ports.snapshots().load(snapshot, reader),
                        loaded -> {
                            ports.attach(loaded);
                            machine.loaded(loaded);
                        },
                        failure -> {
                            throw new UncheckedIOException(failure);
                        }));
    }
}
