package io.raftd.node.autopilot;

import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Reply;
import io.raftd.quorum.Capacity;
import io.raftd.raft.model.ReplicaId;

import org.jspecify.annotations.Nullable;

/** What the autopilot needs of the node that it runs on, while that node leads. */
public interface Leadership {
    /**
     * Why the planner refuses a change.
     *
     * @param passing whether it would be allowed if all members were fit
     */
    record Objection(String problem, boolean passing) {}

    /** Returns whether this node has applied an entry of its term, so that it knows the state. */
    boolean isEstablished();

    boolean isFit(ReplicaId member);

    Capacity capacity();

    /** Returns the highest feature level that the cluster has, or would rise to by itself. */
    int usableLevel();

    /** Plans a change without making it. Returns null if it is allowed. */
    @Nullable
    Objection check(MembershipChange change);

    /** Submits a change as an operator's request, without force, for the current configuration. */
    void submit(MembershipChange change, Reply<MembershipOutcome> reply);
}
