package io.raftd.node;

import io.raftd.raft.Configuration;
import io.raftd.raft.Member;
import io.raftd.raft.ReplicaId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes how far the cluster's feature level can be raised. The feature level determines which
 * kinds of entry the cluster may write.
 *
 * @param highest the highest level that all members support, but at least the current level
 * @param heldBackBy the members that support a lower level than some other member. A member that
 *     does not even support the current level receives no entries.
 */
public record FeatureLevelSupport(int highest, List<Laggard> heldBackBy) {
    /**
     * A member that supports a lower level than other members.
     *
     * @param featureLevel its highest level, or 0 if it has not reported one since this node
     *     started
     */
    public record Laggard(String node, int featureLevel) {}

    public FeatureLevelSupport {
        heldBackBy = List.copyOf(heldBackBy);
    }

    /** Computes the supported level from the capabilities that members have reported so far. */
    public static FeatureLevelSupport of(
            Configuration c, Map<ReplicaId, PeerCapabilities> capabilities) {
        int newest = c.featureLevel();
        for (PeerCapabilities t : capabilities.values()) {
            newest = Math.max(newest, t.featureLevel());
        }
        int highest = newest;
        List<Laggard> laggards = new ArrayList<>();
        for (Member m : c.members()) {
            PeerCapabilities t = capabilities.get(m.replica());
            // Assume that a member that has not reported supports exactly the current level.
            int supported = t == null ? c.featureLevel() : t.featureLevel();
            if (supported < newest) {
                laggards.add(new Laggard(m.replica().node(), t == null ? 0 : supported));
                highest = Math.min(highest, supported);
            }
        }
        return new FeatureLevelSupport(Math.max(highest, c.featureLevel()), laggards);
    }
}
