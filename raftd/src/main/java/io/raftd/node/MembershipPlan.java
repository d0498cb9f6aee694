package io.raftd.node;

import io.raftd.node.port.Refusal;
import io.raftd.quorum.Margin;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.ReadLease;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decision of the {@link MembershipPlanner} on a requested membership change. */
sealed interface MembershipPlan {
    /** The cluster is already in the requested state. */
    record Unchanged() implements MembershipPlan {}

    /**
     * The change is unsafe or impossible.
     *
     * @param forHealth whether it would be allowed if all members were fit
     */
    record Refused(Refusal refusal, boolean forHealth) implements MembershipPlan {
        Refused(Refusal refusal) {
            this(refusal, false);
        }
    }

    /**
     * The configuration to propose.
     *
     * @param group the new voters and learners. They form the new half of the joint configuration
     *     if the set of voters changes.
     * @param lease the read lease after the change, or null for none
     * @param checks one sentence for each safety check that passed
     */
    record Next(
            Group group,
            @Nullable ReadLease lease,
            int featureLevel,
            Margin before,
            Margin after,
            List<String> checks)
            implements MembershipPlan {
        /** Returns the same plan for a group with the same members. */
        Next of(Group same) {
            return new Next(same, lease, featureLevel, before, after, checks);
        }
    }
}
