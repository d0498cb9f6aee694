package io.raftd.node.port;

import io.raftd.quorum.Margin;
import io.raftd.raft.model.Configuration;

import java.util.List;

/**
 * The result of a membership change that was not refused.
 *
 * @param unchanged whether the cluster was already in the requested state
 * @param index the log index of the current configuration
 * @param configuration the current configuration, or the planned one after a dry run
 * @param before the margin of the old voters when the leader planned the change
 * @param after the margin of the planned configuration
 * @param checks one sentence for each safety check that passed
 */
public record MembershipOutcome(
        boolean unchanged,
        long index,
        Configuration configuration,
        Margin before,
        Margin after,
        List<String> checks) {
    public MembershipOutcome {
        checks = List.copyOf(checks);
    }
}
