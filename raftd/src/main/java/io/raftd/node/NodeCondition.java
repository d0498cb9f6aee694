package io.raftd.node;

import io.raftd.client.view.Quorum;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.List;

/**
 * Health indicators of a node, for metrics and health checks. They supplement the node's general
 * status.
 *
 * @param lag the number of entries that the leader has committed and this node has not applied
 * @param caughtUp whether the node knows a leader and keeps up with its commits
 * @param canLose how many more voters can fail before the cluster loses its quorum. Only the leader
 *     computes this number. Other nodes report 0.
 * @param writesRefused whether this node is the leader and refuses all writes because disks are
 *     full
 */
public record NodeCondition(long lag, boolean caughtUp, int canLose, boolean writesRefused) {
    public static final NodeCondition WITHOUT_CLUSTER = new NodeCondition(0, false, 0, false);

    public static NodeCondition of(Raft raft, CommitLag commitLag, long now) {
        boolean leads = raft.self().equals(raft.leader());
        return new NodeCondition(
                commitLag.entries(),
                raft.leader() != null && !raft.isRebuilding() && commitLag.isCaughtUp(now),
                leads ? canLose(raft) : 0,
                leads && !raft.diskSpace().blocking().isEmpty());
    }

    /**
     * Returns how many more voters can fail without loss of the quorum. As in {@code raftctl
     * status}, a voter counts as working only if it can acknowledge a write.
     */
    private static int canLose(Raft raft) {
        List<ReplicaId> usable = new ArrayList<>(List.of(raft.self()));
        for (PeerView peer : raft.peers()) {
            if (peer.answered() && peer.active() && !peer.rebuilding()) {
                usable.add(peer.replica());
            }
        }
        int voters = 0;
        int up = 0;
        for (Member member : raft.configuration().members()) {
            ReplicaId replica = member.replica();
            if (raft.configuration().isVoter(replica)) {
                voters++;
                up += usable.contains(replica) && !raft.diskSpace().isFull(replica) ? 1 : 0;
            }
        }
        return new Quorum(voters, up).canLose();
    }
}
