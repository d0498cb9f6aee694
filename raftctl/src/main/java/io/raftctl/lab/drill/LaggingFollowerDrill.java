package io.raftctl.lab.drill;

import io.raftd.names.NodeRole;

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
        String isolated = followers.getFirst();
        runner.step(
                "service-goes-on",
                "Cut " + isolated + " off and write " + WRITES + " keys",
                "all writes succeed, and " + isolated + " falls behind",
                evidence -> fallBehind(evidence, isolated, leader));
        runner.step(
                "no-term-is-raised",
                "Wait until " + isolated + " tries to start an election",
                "its pre-vote fails, so its term does not increase",
                evidence -> expectPreVote(evidence, isolated, leader));
        runner.step(
                "caught-up-in-peace",
                "Heal the partition",
                isolated + " catches up; the leader and the term do not change",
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
                find(() -> probe(isolated, report -> NodeRole.PRECANDIDATE.is(report.role())));
        evidence.expect(
                asking != null && asking.term() == leader.term(),
                asking == null ? isolated + ": did not start a pre-vote" : asking.line());
    }

    private void catchUp(Evidence evidence, NodeReport leader) {
        cluster.heal();
        NodeReport now = expectOneLeader(evidence, cluster.nodes());
        evidence.expect(
                now != null && now.id().equals(leader.id()) && now.term() == leader.term(),
                "before the partition, " + leader.line());
        compareLogs(evidence, cluster.nodes());
    }
}
