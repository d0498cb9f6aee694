package io.raftd.node.condition;

import io.raftd.client.view.Quorum;
import io.raftd.raft.Member;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.ReplicaId;

import java.util.ArrayList;
import java.util.List;

/**
 * The facts that monitoring needs in addition to a node's status.
 *
 * @param lag the number of entries that the leader has committed and this node has not applied
 * @param caughtUp whether the node knows a leader and keeps up with its commits
 * @param canLose how many more voters may fail; 0 unless this node leads
 * @param writesRefused whether this node leads and full disks block all writes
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

    /** Counts only on the voters that can acknowledge a write, as {@code raftctl status} does. */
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
