package io.raftctl.backup.snapshot;

import com.google.protobuf.ByteString;

import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;

import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Tells whether a backup is of a cluster's own past, which may have begun in another cluster.
 *
 * <p>The state keeps the id of its last whole restore, and raftctl chooses that id. It holds the
 * start of the id of the cluster that the keys came from (32 bits), a random number (32 bits), and
 * the index of the backup (64 bits). So every member knows the origin, also one that joins later.
 *
 * @param nodes the status of each of the cluster's nodes that has answered
 */
record Lineage(UUID cluster, List<Status> nodes) {
    private static final long ORIGIN_BITS = -1L << 32;

    /** Ignores the nodes of other clusters. */
    Lineage {
        nodes = nodes.stream()
                .filter(node -> node.getCluster().equals(Uuids.bytes(cluster)))
                .toList();
    }

    boolean includes(Contents backup) {
        UUID origin = UUID.fromString(backup.clusterId());
        return origin.equals(cluster)
                || nodes.stream()
                        .anyMatch(node -> node.getParentCluster().equals(Uuids.bytes(origin)))
                || isOriginOf(lastRestore(), backup);
    }

    private static boolean isOriginOf(UUID restore, Contents backup) {
        long origin = UUID.fromString(backup.clusterId()).getMostSignificantBits();
        return ((restore.getMostSignificantBits() ^ origin) & ORIGIN_BITS) == 0
                && backup.index() <= restore.getLeastSignificantBits();
    }

    /** Returns an id for a restore. That of the cluster's own backup keeps the older origin. */
    UUID newRestoreId(Contents backup) {
        UUID origin = includes(backup)
                ? lastRestore()
                : new UUID(
                        UUID.fromString(backup.clusterId()).getMostSignificantBits(),
                        backup.index());
        long random = new SecureRandom().nextLong() & ~ORIGIN_BITS;
        return new UUID(
                origin.getMostSignificantBits() & ORIGIN_BITS | random,
                origin.getLeastSignificantBits());
    }

    /** Returns the id of the last restore, or zero if there was none. */
    private UUID lastRestore() {
        ByteString id = nodes.stream()
                .max(Comparator.comparingLong(Status::getAppliedIndex))
                .map(node -> node.getCoordination().getLastRestore())
                .orElse(ByteString.EMPTY);
        return id.isEmpty() ? new UUID(0, 0) : Uuids.uuid(id);
    }
}
