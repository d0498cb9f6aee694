package io.raftctl.members.leader;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;

/**
 * {@code raftctl leader show} prints the current leader, provided that a quorum confirms its
 * leadership.
 */
final class LeaderShowCommand extends Verb {
    LeaderShowCommand() {
        super(Effect.READS_CLUSTER, """
                Print the leader
                Prints the leader's id after a quorum has confirmed that it is still the leader. The
                exit code is 4 if there is no leader.
                $ raftctl leader show
                $ raftctl leader show -o json
                """);
    }

    @Override
    protected void run() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS);
            String leader = LeaderCommand.required(view);
            NodeView node = view.member(leader);
            print(
                    leader,
                    json -> json.put("leader", leader)
                            .put("address", node == null ? null : node.address())
                            .put("term", view.term()));
        }
    }
}
