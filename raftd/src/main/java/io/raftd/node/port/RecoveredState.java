package io.raftd.node.port;

import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.StoredState;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state that was read from a data directory at start-up.
 *
 * @param self the node id and the disk id, which is the random id of the data directory
 * @param cluster the cluster id, or null if there is none. Without a cluster, the log and the hard
 *     state (term and vote) are empty.
 * @param snapshot the newest snapshot, or null. Its index is either in the log or immediately
 *     before the log's first entry.
 * @param rebuilding whether the node is rebuilding a lost log. Such a node may lack entries that it
 *     has acknowledged.
 * @param damage what keeps a member from using its log, or null. Such a node has no cluster and no
 *     log until {@link StorageRepair#rebuild}.
 * @param uploaded the file that a node without a cluster keeps until it is added, or null
 */
public record RecoveredState(
        ReplicaId self,
        @Nullable UUID cluster,
        HardState hardState,
        @Nullable Snapshot snapshot,
        LogSummary log,
        boolean rebuilding,
        @Nullable Damage damage,
        @Nullable Snapshot uploaded) {
    /** The cluster of a damaged data directory, and its first defect. */
    public record Damage(UUID cluster, String defect) {}

    public RecoveredState(
            ReplicaId self,
            @Nullable UUID cluster,
            HardState hardState,
            @Nullable Snapshot snapshot,
            LogSummary log,
            boolean rebuilding) {
        this(self, cluster, hardState, snapshot, log, rebuilding, null, null);
    }

    /** Returns whether the data directory belongs to a cluster, damaged or not. */
    public boolean isMember() {
        return cluster != null || damage != null;
    }

    public StoredState stored() {
        return new StoredState(hardState, snapshot, log, rebuilding);
    }
}
