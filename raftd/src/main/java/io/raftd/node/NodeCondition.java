package io.raftd.node;

import io.raftd.quorum.Voters;
import io.raftd.raft.Raft;
import io.raftd.raft.model.ReplicaId;

/**
 * Health indicators of a node, for metrics and health checks. They supplement the node's general
 * status.
 *
 * @param lag the number of entries that the leader has committed and this node has not applied
 * @param caughtUp whether the node knows a leader and keeps up with its commits. A node that still
 *     waits for its vote has not caught up, so that no supervisor counts it as a voter.
 * @param canLose how many more voters can fail before the cluster loses its quorum. Only the leader
 *     computes this number. Other nodes report 0.
 * @param writesRefused whether this node is the leader and refuses all writes because disks are
 *     full
 * @param writesStalled whether this node is the leader, and too few voters work to commit. Whether
 *     they could elect another leader does not matter.
 */
public record NodeCondition(
        long lag, boolean caughtUp, int canLose, boolean writesRefused, boolean writesStalled) {
    public static final NodeCondition WITHOUT_CLUSTER =
            new NodeCondition(0, false, 0, false, false);

    static NodeCondition of(Cluster cluster, CommitLag commitLag, long now) {
        Raft raft = cluster.raft;
        Voters<ReplicaId> voters = cluster.health.view().voters();
        boolean leads = raft.self().equals(raft.leader());
        boolean awaitsVote = raft.isRebuilding()
                || raft.configuration().current().staging().contains(raft.self());
        return new NodeCondition(
                commitLag.entries(),
                raft.leader() != null
                        && !awaitsVote
                        && !cluster.repair.isWithdrawn()
                        && commitLag.isCaughtUp(now),
                leads ? voters.canLose() : 0,
                leads && !raft.diskSpace().blocking().isEmpty(),
                leads
                        && !cluster.health.isUncertain()
                        && voters.surplus(voters.fit()::contains) < 0);
    }
}
