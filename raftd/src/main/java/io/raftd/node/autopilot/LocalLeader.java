package io.raftd.node.autopilot;

import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Reply;
import io.raftd.quorum.Capacity;
import io.raftd.raft.model.ReplicaId;

import org.jspecify.annotations.Nullable;

/**
 * What the autopilot needs from the local node while that node is the leader. The autopilot changes
 * the cluster's members without an operator, and checks and submits its changes through this
 * interface.
 */
public interface LocalLeader {
    /**
     * The reason why the leader's safety checks refuse a membership change.
     *
     * @param passing whether the objection is temporary: the change would be allowed if all members
     *     were reachable and kept up with the log
     */
    record Objection(String problem, boolean passing) {}

    /**
     * Returns whether this leader has applied an entry of its own term. Only then is its state
     * known to include everything that earlier leaders have committed.
     */
    boolean isEstablished();

    boolean isFit(ReplicaId member);

    Capacity capacity();

    /**
     * Runs the safety checks for a change without making it. Returns null if the change is allowed.
     */
    @Nullable
    Objection check(MembershipChange change);

    /**
     * Submits a membership change, with the same safety checks as for an operator's request that
     * does not use {@code --force}. The change is refused if the Raft configuration changes between
     * this call and the moment at which the request is processed.
     */
    void submit(MembershipChange change, Reply<MembershipOutcome> reply);
}
