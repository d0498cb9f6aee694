package io.raftd.sim;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Simulates a cluster in which some nodes support only feature level 1 and others run the current
 * release. A feature level is a version number for replicated data, and each release has a highest
 * supported level. This class checks that no node receives or stores data of an unsupported level.
 */
final class MixedReleases {
    static final int OLD = Configuration.FIRST_LEVEL;
    static final int NEW = Configuration.NEWEST_LEVEL;

    private final boolean mixed;
    private final List<SimNode> nodes;

    /** The commands that need the newest level. */
    private final Set<ByteBuffer> newer = new HashSet<>();

    private final Map<ReplicaId, Integer> highestAnnounced = new HashMap<>();

    /**
     * If {@code mixed} is false, all nodes run the same release, and no command needs the newest
     * level.
     */
    MixedReleases(boolean mixed, List<SimNode> nodes) {
        this.mixed = mixed;
        this.nodes = nodes;
    }

    /**
     * Picks the feature level that a client's next command needs. While some node runs the old
     * release, the newest level is picked often, to test that the cluster rejects such commands.
     * Otherwise the newest level is picked rarely. Such a command then raises the cluster's level,
     * after which no node can be downgraded.
     */
    int draw(SeededRandom random) {
        if (!mixed) {
            return OLD;
        }
        boolean isHeldBack = nodes.stream().anyMatch(node -> node.release() == OLD);
        return random.withProbability(isHeldBack ? 0.1 : 0.002) ? NEW : OLD;
    }

    void needs(byte[] command, int featureLevel) {
        if (featureLevel > OLD) {
            newer.add(ByteBuffer.wrap(command));
        }
    }

    void announced(ReplicaId replica, int featureLevel) {
        highestAnnounced.merge(replica, featureLevel, Math::max);
    }

    /** Returns the highest level that any node can remember of the replica, or 0. */
    int highestAnnounced(ReplicaId replica) {
        return highestAnnounced.getOrDefault(replica, 0);
    }

    /** Checks a message that a node receives. */
    void received(SimNode node, Message message) {
        if (message instanceof Message.AppendEntries append) {
            stored(node, append.entries());
        } else if (message instanceof Message.InstallSnapshot install) {
            stored(node, install.snapshot().point());
        }
    }

    void stored(SimNode node, List<Entry> entries) {
        for (Entry e : entries) {
            boolean isNewer = e.type() == EntryType.CONFIGURATION
                    ? ConfigurationCodec.decode(e.payload()).featureLevel() > node.release()
                    : node.release() < NEW && newer.contains(ByteBuffer.wrap(e.payload()));
            Violation.unless(
                    !isNewer,
                    "Feature level: %s supports only level %d, but receives %s",
                    node.id(),
                    node.release(),
                    e);
        }
    }

    void stored(SimNode node, SnapshotPoint snapshot) {
        Violation.unless(
                snapshot.configuration().featureLevel() <= node.release(),
                "Feature level: %s supports only level %d, but receives the snapshot %s",
                node.id(),
                node.release(),
                snapshot);
    }
}
