package io.raftctl.lab.drill;

import java.util.List;

/**
 * A drill that kills the leader. It checks that another node takes over and has every acknowledged
 * write.
 */
final class LeaderLossDrill extends DrillScenario {
    private static final int NEEDED = 2;

    LeaderLossDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        NodeReport leader = firstWriteStep();
        String id = leader.id();
        runner.step(
                "successor-elected",
                "Kill the leader, " + id,
                "the other two nodes elect a leader in a newer term",
                evidence -> killLeader(evidence, id, leader.term()));
        runner.step(
                "service-goes-on",
                "Write after=2",
                "two of three nodes are enough to commit the write",
                evidence -> write(evidence, "after", "2"));
        runner.step(
                "back-as-a-follower",
                "Start " + id + " again",
                id + " becomes a follower and catches up",
                evidence -> restart(evidence, id));
        readBackStep();
    }

    private void killLeader(Evidence evidence, String id, long term) {
        cluster.kill(id);
        List<String> left = nodesExcept(id);
        NodeReport leader = expectOneLeader(evidence, left);
        evidence.expect(
                leader != null && leader.term() > term,
                leader == null
                        ? "the nodes do not agree on a leader"
                        : leader.id() + " is the leader in term " + leader.term() + "; " + id
                                + " was the leader in term " + term);
        Elected elected = elected(left, NEEDED);
        evidence.expect(
                elected != null,
                elected == null
                        ? "no node has " + NEEDED + " votes"
                        : elected.leader().id() + " has " + elected.votes() + " of 3 votes in term "
                                + elected.leader().term() + "; " + NEEDED + " are needed");
    }
}
