package io.raftd.sim;

import io.raftd.kv.KeyValueStore;
import io.raftd.kv.NewClusterState;
import io.raftd.kv.StateSummary;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A snapshot file in the hands of a simulated operator, and what the operator says about it. */
record CarriedFile(UUID cluster, Snapshot snapshot, byte[] bytes) {
    private static final UUID OTHER = new UUID(7, 7);

    /** What can be wrong with a file. */
    enum Flaw {
        /** A byte changes on the way to the node. */
        DAMAGED,
        OTHER_CLUSTER,
        /** The state that a recovery makes, with the same last entry and another cluster id. */
        RECOVERED_CLUSTER,
        /** The same, but the operator passes it off as a file of this cluster. */
        DISGUISED,
        /** A running copy of the cluster has committed another entry in the same term. */
        OTHER_CHECKSUM,
        /** The last entry is from a term in which it was not committed. */
        OTHER_TERM,
        /** The last entry is beyond the end of the log. */
        NOT_COMMITTED,
        /** A node that has lost its files leaves out the history, whose bounds are replicated. */
        FROM_MEMORY;

        /** Returns whether only the node can find this, because the leader never sees the bytes. */
        boolean isInBytes() {
            return this == DAMAGED || this == DISGUISED || this == FROM_MEMORY;
        }
    }

    /** Copies a node's newest snapshot, or returns null if it is down or has none. */
    static @Nullable CarriedFile from(SimNode node) {
        NodeStatus status = node.status();
        Snapshot newest = status == null ? null : status.snapshots().newest();
        if (status == null || newest == null || status.cluster() == null) {
            return null;
        }
        byte[] bytes = node.files().image().get(SnapshotHeader.file(newest.index(), newest.term()));
        return bytes == null ? null : new CarriedFile(status.cluster(), newest, bytes.clone());
    }

    CarriedFile with(Flaw flaw) {
        return switch (flaw) {
            case DAMAGED -> {
                byte[] damaged = bytes.clone();
                damaged[bytes.length / 2] ^= 1;
                yield new CarriedFile(cluster, snapshot, damaged);
            }
            case OTHER_CLUSTER -> rewritten(OTHER, 0, 0, 1);
            case RECOVERED_CLUSTER ->
                written(OTHER, snapshot.point(), out -> {
                    NewClusterState recovery = new NewClusterState();
                    StateSummary read =
                            recovery.open(state(), (_, ttlMs, _) -> ttlMs).end();
                    recovery.write(read, state(), 1 << 30, out);
                });
            case FROM_MEMORY ->
                written(
                        cluster,
                        snapshot.point(),
                        out -> new KeyValueStore().read(state()).viewOfMemory().writeTo(out));
            case DISGUISED -> {
                CarriedFile other = with(Flaw.RECOVERED_CLUSTER);
                yield new CarriedFile(cluster, other.snapshot, other.bytes);
            }
            case OTHER_CHECKSUM -> rewritten(cluster, 0, 0, 1);
            case OTHER_TERM -> rewritten(cluster, 0, -1, 0);
            case NOT_COMMITTED -> rewritten(cluster, 1_000_000, 0, 0);
        };
    }

    /** Returns an intact file with this state, whose header differs by the given amounts. */
    private CarriedFile rewritten(UUID of, long index, long term, int chain) {
        SnapshotPoint end = snapshot.point();
        SnapshotPoint changed = new SnapshotPoint(
                end.index() + index,
                end.term() + term,
                end.chain() + chain,
                end.clusterTimeMs(),
                end.wallTimeMs(),
                end.configurationIndex(),
                end.configuration());
        return written(of, changed, out -> state().transferTo(out));
    }

    private InputStream state() throws IOException {
        return new SnapshotReader(new ByteArrayInputStream(bytes)).state();
    }

    private static CarriedFile written(UUID of, SnapshotPoint end, StateMachine.View state) {
        try {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            SnapshotWriter writer = new SnapshotWriter(out, of, end);
            state.writeTo(writer);
            return new CarriedFile(of, writer.end(), out.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
