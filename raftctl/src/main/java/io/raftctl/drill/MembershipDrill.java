package io.raftctl.drill;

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
                "writes before=1",
                "one of three nodes leads, and the write is acknowledged",
                evidence -> {
                    write(evidence, "before", "1");
                    expectOneLeader(evidence, INITIAL_VOTERS);
                });
        runner.step(
                "a-stranger-counts-nowhere",
                "starts n4, which is told where the others are",
                "it waits to be admitted, and the voters are who they were",
                evidence -> {
                    cluster.start(JOINING);
                    NodeReport waiting =
                            find(() -> probe(JOINING, report -> report.role().equals("waiting")));
                    evidence.expect(
                            waiting != null, waiting == null ? "n4: does not wait" : "n4: waiting");
                    voters(evidence, INITIAL_VOTERS);
                });
        runner.step(
                "admitted-when-caught-up",
                "admits n4",
                "it follows first, and votes when it has the log",
                this::admit);
        String id = leader == null ? "" : leader.id();
        List<String> left = nodesExcept(id);
        runner.step(
                "the-leader-may-go",
                "removes " + id + ", the leader",
                "another takes over, and the removed one ends by itself",
                evidence -> remove(evidence, id, left));
        runner.step(
                "service-goes-on",
                "writes after=2",
                "it is acknowledged by those that are left",
                evidence -> {
                    write(evidence, "after", "2");
                    compareLogs(evidence, left);
                });
        readBackStep();
    }

    private void voters(Evidence evidence, List<String> expected) {
        List<String> voters = cluster.voters();
        evidence.expect(voters.equals(expected), "voters: " + String.join(", ", voters));
    }

    private void admit(Evidence evidence) {
        ClientReply reply = cluster.admit(JOINING);
        evidence.expect(reply.ok(), "admit n4: " + reply);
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
        evidence.expect(exited, id + (exited ? ": runs no more" : ": runs"));
    }
}
