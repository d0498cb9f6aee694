package io.raftctl.drill;

import java.util.List;
import java.util.Set;

/** A follower misses a stretch of the log, and disturbs nobody when it comes back. */
final class LaggingFollowerDrill extends DrillScenario {
    private static final int WRITES = 100;

    LaggingFollowerDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        NodeReport leader = firstWriteStep();
        List<String> followers = nodesExcept(leader.id());
        String cut = followers.get(0);
        runner.step(
                "service-goes-on",
                "cuts " + cut + " off, and writes " + WRITES + " keys",
                "the other two acknowledge them all, and " + cut + " falls behind",
                evidence -> fallBehind(evidence, cut, leader));
        runner.step(
                "no-term-is-raised",
                "waits until " + cut + " misses its leader",
                "it asks whether it could win, before it raises its term, and so does not",
                evidence -> ask(evidence, cut, leader));
        runner.step(
                "caught-up-in-peace",
                "heals the partition",
                cut + " catches up, and the leader stays, in its term",
                evidence -> catchUp(evidence, leader));
        readBackStep();
    }

    private void fallBehind(Evidence evidence, String cut, NodeReport leader) {
        cluster.partition(List.of(Set.of(cut), Set.copyOf(nodesExcept(cut))));
        writeMany(evidence, "lag/", WRITES);
        NodeReport leading = probe(leader.id());
        NodeReport behind = probe(cut);
        evidence.expect(leading != null, leading == null ? "no leader" : leading.line());
        evidence.expect(
                leading != null
                        && behind != null
                        && behind.lastIndex() + WRITES <= leading.commitIndex(),
                behind == null ? cut + ": no answer" : behind.line());
    }

    private void ask(Evidence evidence, String cut, NodeReport leader) {
        NodeReport asking = find(() -> probe(cut, report -> report.role().equals("precandidate")));
        evidence.expect(
                asking != null && asking.term() == leader.term(),
                asking == null ? cut + ": does not ask" : asking.line());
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
