package io.raftd.node;

import io.raftd.raft.Configuration;
import io.raftd.raft.Member;
import io.raftd.raft.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How high the cluster's feature level can be.
 *
 * @param highest that all members support; never less than the present one
 * @param heldBackBy the members that do not support the highest level that any member supports; one
 *     that does not even support the present level gets no entries
 */
public record FeatureLevelSupport(int highest, List<Laggard> heldBackBy) {
    /**
     * A member that supports less than others.
     *
     * @param featureLevel the highest that it supports; 0: it has not said so since this node
     *     started
     */
    public record Laggard(String node, int featureLevel) {}

    public FeatureLevelSupport {
        heldBackBy = List.copyOf(heldBackBy);
    }

    /** {@code traits}: of the members that have spoken. */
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
            // A member that has not spoken can only hold back a further raise.
            int supported = t == null ? c.featureLevel() : t.featureLevel();
            if (supported < newest) {
                laggards.add(new Laggard(m.replica().node(), t == null ? 0 : supported));
                highest = Math.min(highest, supported);
            }
        }
        return new FeatureLevelSupport(Math.max(highest, c.featureLevel()), laggards);
    }
}
