package io.raftctl.lab.drill;

import io.raftd.names.MemberState;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A drill that adds a fourth node and then removes the leader. It checks that the cluster keeps
 * serving and loses no acknowledged write.
 */
final class MembershipDrill extends DrillScenario {
    private static final List<String> INITIAL_VOTERS = List.of("n1", "n2", "n3");
    private static final String JOINING = "n4";

    static final DrillSetup SETUP = new DrillSetup(4, Map.of(), Set.of(JOINING));

    private @Nullable NodeReport leader;

    MembershipDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        runner.step(
                "one-leader",
                "Write before=1",
                "one of three nodes is the leader, and the write is acknowledged",
                evidence -> {
                    write(evidence, "before", "1");
                    expectOneLeader(evidence, INITIAL_VOTERS);
                });
        runner.step(
                "a-stranger-counts-nowhere",
                "Start n4 with --join",
                "n4 is waiting to be added; the voters do not change",
                evidence -> {
                    cluster.start(JOINING);
                    NodeReport waiting = find(
                            () -> probe(JOINING, report -> MemberState.WAITING.is(report.role())));
                    evidence.expect(
                            waiting != null,
                            waiting == null
                                    ? "n4: not waiting to be added"
                                    : "n4: waiting to be added");
                    voters(evidence, INITIAL_VOTERS);
                });
        runner.step(
                "admitted-when-caught-up",
                "Add n4",
                "n4 catches up as a learner, then becomes a voter",
                this::admit);
        String id = leader == null ? "" : leader.id();
        List<String> left = nodesExcept(id);
        runner.step(
                "the-leader-may-go",
                "Remove the leader, " + id,
                "another node takes over, and " + id + " exits",
                evidence -> remove(evidence, id, left));
        runner.step(
                "service-goes-on",
                "Write after=2",
                "the remaining nodes commit the write",
                evidence -> {
                    write(evidence, "after", "2");
                    compareLogs(evidence, left);
                });
        readBackStep();
    }

    private void voters(Evidence evidence, List<String> expected) {
        List<String> voters = cluster.voters();
        evidence.expect(
                voters.equals(expected),
                "voters: " + (voters.isEmpty() ? "unknown" : Phrases.and(voters)));
    }

    private void admit(Evidence evidence) {
        ClientReply reply = cluster.admit(JOINING);
        evidence.expect(reply.ok(), "add n4: " + reply);
        leader = expectOneLeader(evidence, cluster.nodes());
        compareLogs(evidence, cluster.nodes());
        voters(evidence, cluster.nodes());
    }

    private void remove(Evidence evidence, String id, List<String> left) {
        ClientReply reply = cluster.remove(id);
        evidence.expect(reply.ok(), "remove " + id + ": " + reply);
        expectOneLeader(evidence, left);
        voters(evidence, left);
        boolean exited = cluster.await(WAIT_TIMEOUT, () -> probe(id) == null);
        evidence.expect(exited, id + (exited ? ": exited" : ": still running"));
    }
}
