package io.raftd.sim;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the real snapshot store in the simulator. It records each stored snapshot in the event
 * trace and in the model of the node's durable state.
 */
record WatchedSnapshots(SnapshotStore snapshots, DurableState durableState, EventTrace timeline)
        implements SnapshotStore {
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
        return snapshots.read(snapshot, offset, maxBytes);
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
    public @Nullable StateMachine install(Snapshot snapshot, StateMachine reader)
            throws IOException {
        durableState.aboutToStore(snapshot.point());
        StateMachine state = snapshots.install(snapshot, reader);
        if (state != null) {
            kept(snapshot);
        }
        return state;
    }

    @Override
    public void retain(List<Snapshot> some) throws IOException {
        snapshots.retain(some);
    }
}
