package io.raftctl.drill;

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
                "kills " + id + ", the leader",
                "another one leads, in a newer term, with the votes of both that are left",
                evidence -> killLeader(evidence, id, leader.term()));
        runner.step(
                "service-goes-on",
                "writes after=2",
                "two of three nodes are enough to acknowledge it",
                evidence -> write(evidence, "after", "2"));
        runner.step(
                "back-as-a-follower",
                "starts " + id + " again",
                "it follows, and gets what it missed",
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
                        ? "they do not agree on one leader"
                        : leader.id() + " leads in term " + leader.term() + "; " + id
                                + " did in term " + term);
        Elected elected = elected(left, NEEDED);
        evidence.expect(
                elected != null,
                elected == null
                        ? "none has " + NEEDED + " votes"
                        : elected.leader().id() + " has " + elected.votes()
                                + " of 3 votes in term " + elected.leader().term() + ", and "
                                + NEEDED + " are needed");
    }
}
