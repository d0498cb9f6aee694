package io.raftd.sim;

import io.raftd.node.PeerCapabilities;
import io.raftd.raft.Configuration;
import io.raftd.raft.ConfigurationCodec;
import io.raftd.raft.Entry;
import io.raftd.raft.EntryType;
import io.raftd.raft.Message;
import io.raftd.raft.SnapshotPoint;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Two releases in one cluster: the first, which supports one feature level, and this one. No node
 * may ever get anything that its release can't read.
 */
final class MixedReleases {
    static final int OLD = Configuration.FIRST_LEVEL;
    static final int NEW = Configuration.NEWEST_LEVEL;

    private final boolean mixed;
    private final List<SimNode> nodes;

    /** The commands that need the newest level. */
    private final Set<ByteBuffer> newer = new HashSet<>();

    /** {@code mixed}: otherwise all nodes are of the same release, and nothing needs it. */
    MixedReleases(boolean mixed, List<SimNode> nodes) {
        this.mixed = mixed;
        this.nodes = nodes;
    }

    boolean areMixed() {
        return mixed;
    }

    static PeerCapabilities traits(int release) {
        return new PeerCapabilities(release, 0);
    }

    /**
     * The feature level that a client's next command needs: often the newest while a node does not
     * support it, and rarely otherwise, because no node can go back once the level is raised.
     */
    int draw(SeededRandom chance) {
        if (!mixed) {
            return OLD;
        }
        boolean isHeldBack = nodes.stream().anyMatch(node -> node.release() == OLD);
        return chance.once(isHeldBack ? 0.1 : 0.002) ? NEW : OLD;
    }

    void needs(byte[] command, int featureLevel) {
        if (featureLevel > OLD) {
            newer.add(ByteBuffer.wrap(command));
        }
    }

    /** A node gets this from another. */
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
                    "Feature level: %s supports level %d, and gets %s",
                    node.id(),
                    node.release(),
                    e);
        }
    }

    void stored(SimNode node, SnapshotPoint snapshot) {
        Violation.unless(
                snapshot.configuration().featureLevel() <= node.release(),
                "Feature level: %s supports level %d, and gets the snapshot %s",
                node.id(),
                node.release(),
                snapshot);
    }
}
