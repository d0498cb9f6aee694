package io.raftctl.drill;

import java.util.List;
import java.util.Set;

/**
 * A drill that isolates a follower while the other nodes accept writes. It checks that the follower
 * later catches up without causing an election.
 */
final class LaggingFollowerDrill extends DrillScenario {
    private static final int WRITES = 100;

    LaggingFollowerDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        NodeReport leader = firstWriteStep();
        List<String> followers = nodesExcept(leader.id());
        String isolated = followers.get(0);
        runner.step(
                "service-goes-on",
                "cuts " + isolated + " off, and writes " + WRITES + " keys",
                "the other two acknowledge them all, and " + isolated + " falls behind",
                evidence -> fallBehind(evidence, isolated, leader));
        runner.step(
                "no-term-is-raised",
                "waits until " + isolated + " misses its leader",
                "it asks whether it could win, before it raises its term, and so does not",
                evidence -> expectPreVote(evidence, isolated, leader));
        runner.step(
                "caught-up-in-peace",
                "heals the partition",
                isolated + " catches up, and the leader stays, in its term",
                evidence -> catchUp(evidence, leader));
        readBackStep();
    }

    private void fallBehind(Evidence evidence, String isolated, NodeReport leader) {
        cluster.partition(List.of(Set.of(isolated), Set.copyOf(nodesExcept(isolated))));
        writeMany(evidence, "lag/", WRITES);
        NodeReport leading = probe(leader.id());
        NodeReport behind = probe(isolated);
        evidence.expect(leading != null, leading == null ? "no leader" : leading.line());
        evidence.expect(
                leading != null
                        && behind != null
                        && behind.lastIndex() + WRITES <= leading.commitIndex(),
                behind == null ? isolated + ": no answer" : behind.line());
    }

    private void expectPreVote(Evidence evidence, String isolated, NodeReport leader) {
        NodeReport asking =
                find(() -> probe(isolated, report -> report.role().equals("precandidate")));
        evidence.expect(
                asking != null && asking.term() == leader.term(),
                asking == null ? isolated + ": does not ask" : asking.line());
    }

    private void catchUp(Evidence evidence, NodeReport leader) {
        cluster.heal();
        NodeReport now = expectOneLeader(evidence, cluster.nodes());
        evidence.expect(
                now != null && now.id().equals(leader.id()) && now.term() == leader.term(),
                "before: " + leader.line());
        compareLogs(evidence, cluster.nodes());
    }
}
