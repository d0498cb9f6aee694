package io.raftd.sim;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the real snapshot store in the simulator. It records each stored snapshot in the event
 * trace and in the model of the node's durable state.
 */
final class WatchedSnapshots implements SnapshotStore {
    private final SnapshotStore snapshots;
    private final DurableState durableState;
    private final EventTrace timeline;
    private final SimHistory history;
    private final Map<Snapshot, Long> receivedHistory = new HashMap<>();

    WatchedSnapshots(SnapshotStore snapshots, DurableState durableState, Simulator world) {
        this.snapshots = snapshots;
        this.durableState = durableState;
        timeline = world.timeline();
        history = world.coordination().history();
    }

    /** The trace event for a snapshot that has become durable. */
    private record Kept(Snapshot snapshot) {
        @Override
        public String toString() {
            return "has on its disk: " + snapshot;
        }
    }

    private void kept(Snapshot snapshot) {
        durableState.kept(snapshot);
        timeline.add(durableState.self().node(), new Kept(snapshot), snapshot.index());
    }

    @Override
    public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
        durableState.aboutToStore(point);
        Snapshot taken = snapshots.write(point, state);
        kept(taken);
        return taken;
    }

    @Override
    public byte[] read(Snapshot snapshot, long offset, int maxBytes) throws IOException {
        history.sends(durableState.self().node(), snapshot);
        return snapshots.read(snapshot, offset, maxBytes);
    }

    @Override
    public byte[] readUnfinished(SnapshotPoint point, long offset, int length) throws IOException {
        return snapshots.readUnfinished(point, offset, length);
    }

    @Override
    public Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException {
        return snapshots.measure(point, state);
    }

    @Override
    public void verify(Snapshot snapshot) throws IOException {
        snapshots.verify(snapshot);
    }

    @Override
    public long staged(Snapshot snapshot) throws IOException {
        return snapshots.staged(snapshot);
    }

    @Override
    public long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException {
        return snapshots.stage(snapshot, offset, bytes);
    }

    @Override
    public long stageUpload(Snapshot snapshot, long offset, byte[] bytes, StateMachine reader)
            throws IOException {
        return snapshots.stageUpload(snapshot, offset, bytes, reader);
    }

    @Override
    public boolean discardForeign(UUID cluster) throws IOException {
        return snapshots.discardForeign(cluster);
    }

    @Override
    public void check(Snapshot snapshot, StateMachine reader, boolean keep) throws IOException {
        snapshots.check(snapshot, reader, keep);
    }

    @Override
    public boolean keepStaged(Snapshot snapshot, UUID cluster, StateMachine reader)
            throws IOException {
        return snapshots.keepStaged(snapshot, cluster, reader);
    }

    @Override
    public void endCheck() {
        snapshots.endCheck();
    }

    @Override
    public long historyBytes(Snapshot snapshot) throws IOException {
        return snapshots.historyBytes(snapshot);
    }

    @Override
    public byte[] readHistory(Snapshot snapshot, long back, int maxBytes) throws IOException {
        byte[] read = snapshots.readHistory(snapshot, back, maxBytes);
        history.sends(durableState.self().node(), snapshot);
        if (read.length == 0) {
            history.sentAll(snapshot, back);
        }
        return read;
    }

    @Override
    public boolean stageHistory(Snapshot snapshot, long back, byte[] bytes) throws IOException {
        receivedHistory.put(snapshot, back + bytes.length);
        return snapshots.stageHistory(snapshot, back, bytes);
    }

    @Override
    public StateMachine load(Snapshot snapshot, StateMachine reader) {
        return snapshots.load(snapshot, reader);
    }

    @Override
    public boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight)
            throws IOException {
        durableState.aboutToStore(snapshot.point());
        history.received(
                durableState.self().node(), snapshot, receivedHistory.getOrDefault(snapshot, 0L));
        // A crash in the next call may leave the snapshot in place.
        durableState.installed(snapshot);
        boolean valid = snapshots.install(snapshot, reader, wasRight);
        if (valid) {
            kept(snapshot);
        }
        return valid;
    }

    @Override
    public void retain(List<Snapshot> some) throws IOException {
        snapshots.retain(some);
    }

    @Override
    public @Nullable SnapshotWork work() {
        return snapshots.work();
    }
}
