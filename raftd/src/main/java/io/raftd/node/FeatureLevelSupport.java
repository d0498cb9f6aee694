package io.raftd.node;

import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes how far the cluster's feature level can be raised.
 *
 * @param highest the highest level that all members support. The value is never below the cluster's
 *     current level.
 * @param heldBackBy the members that support fewer levels than some other member. If a member's
 *     maximum is below the cluster's current level, that member receives no entries.
 */
public record FeatureLevelSupport(int highest, List<Laggard> heldBackBy) {
    /**
     * A member that supports a lower level than other members.
     *
     * @param featureLevel the member's maximum level, or 0 if the member has not reported a level
     *     since this process started
     */
    public record Laggard(String node, int featureLevel) {}

    public FeatureLevelSupport {
        heldBackBy = List.copyOf(heldBackBy);
    }

    /**
     * Computes the supported level from the capabilities that members have reported so far. A
     * member without a report counts with the level that every member must support.
     */
    public static FeatureLevelSupport of(
            Configuration c, Map<ReplicaId, PeerCapabilities> capabilities) {
        int required = Math.max(c.featureLevel(), Configuration.BASE_LEVEL);
        int newest = c.featureLevel();
        for (PeerCapabilities t : capabilities.values()) {
            newest = Math.max(newest, t.featureLevel());
        }
        int highest = newest;
        List<Laggard> laggards = new ArrayList<>();
        for (Member m : c.members()) {
            PeerCapabilities t = capabilities.get(m.replica());
            int supported = t == null ? required : t.featureLevel();
            if (supported < newest) {
                laggards.add(new Laggard(m.replica().node(), t == null ? 0 : supported));
                highest = Math.min(highest, supported);
            }
        }
        return new FeatureLevelSupport(Math.max(highest, c.featureLevel()), laggards);
    }
}
