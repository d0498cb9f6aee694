package io.raftd.raft.model;

import java.util.UUID;

/**
 * Identifies a replica by its node id and the random id of the disk that holds its log.
 *
 * <p>A node that loses its disk becomes a different replica. The old replica's votes and
 * acknowledgements are therefore never credited to the new replica.
 */
public record ReplicaId(String node, UUID disk) implements Comparable<ReplicaId> {
    /**
     * Compares the disk ids first. They are cheap to compare, and different replicas nearly always
     * have different disk ids.
     */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof ReplicaId r && disk.equals(r.disk) && node.equals(r.node);
    }

    @Override
    public int hashCode() {
        return disk.hashCode();
    }

    @Override
    public int compareTo(ReplicaId other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : disk.compareTo(other.disk);
    }

    @Override
    public String toString() {
        return node + "/" + disk.toString().substring(0, 8);
    }
}
