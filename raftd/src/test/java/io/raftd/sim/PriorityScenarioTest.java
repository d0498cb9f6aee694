package io.raftd.sim;

import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.term;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.TimeoutNow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios for leader priority. */
class PriorityScenarioTest {
    private static final long MINUTE = 60 * SECOND;
    private static final long HANDS_ON_WITHIN = 15 * SECOND;

    private Scenario cluster = Scenario.of(3);

    private void awaitLeader(SimNode node, long bound) {
        cluster.await(node.id() + " leads", bound, () -> cluster.world().leader() == node);
    }

    private void awaitAnyLeader() {
        cluster.await("a node leads", 3 * LONGEST_TIMEOUT, () -> cluster.world().leader() != null);
    }

    private List<Long> transferTimes(SimNode target) {
        return cluster.world().priorities().transfers().stream()
                .filter(transfer -> transfer.target().equals(target.id()))
                .map(SimPriorities.Transfer::time)
                .toList();
    }

    private void dropEntriesTo(SimNode node) {
        cluster.network()
                .drop(m -> m instanceof AppendEntries a
                        && a.to().equals(replica(node))
                        && !a.entries().isEmpty());
    }

    @Case("S34/priority")
    @Test
    void leadershipMovesOnceToTheHighestPriorityAfterTenSeconds() {
        SimNode first = cluster.leader();
        SimNode middle = cluster.followers().get(0);
        SimNode highest = cluster.followers().get(1);
        long term = term(first);
        middle.prioritize(70);
        highest.prioritize(90);
        cluster.run(9 * SECOND);
        assertThat(cluster.leader()).isSameAs(first);

        awaitLeader(highest, 3 * SECOND);
        cluster.run(3 * MINUTE);
        assertThat(cluster.highestTerm()).isEqualTo(term + 1);
    }

    @Test
    void equalPrioritiesNeverMoveLeadership() {
        cluster.nodes().forEach(node -> node.prioritize(0));
        long term = cluster.highestTerm();
        cluster.run(2 * MINUTE);
        assertThat(cluster.highestTerm()).isEqualTo(term);
    }

    @Case("S34/priority")
    @Test
    void inTwentyFailoversPriorityZeroHandsOnInTime() {
        SimNode far = cluster.followers().get(0);
        far.prioritize(0);
        int won = 0;
        for (int failovers = 0; failovers < 20 || won < 20; failovers++) {
            SimNode killed = cluster.leader();
            killed.kill();
            awaitAnyLeader();
            if (cluster.leader() == far) {
                won++;
                cluster.await(
                        "the node of priority 0 has handed on",
                        HANDS_ON_WITHIN,
                        () -> cluster.world().leader() != null && cluster.leader() != far);
            }
            killed.start();
            cluster.run(2 * SECOND);
            assertThat(failovers).isLessThan(200);
        }
    }

    @Test
    void priorityZeroLeadsIfNobodyElseCan() {
        SimNode leader = cluster.leader();
        SimNode zero = cluster.followers().get(0);
        SimNode behind = cluster.followers().get(1);
        zero.prioritize(0);
        behind.prioritize(100);
        dropEntriesTo(behind);
        cluster.write();
        leader.kill();
        awaitLeader(zero, 3 * LONGEST_TIMEOUT);
    }

    @Case("S34/priority")
    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    @Tag("slow")
    void aPreferredNodeThatKeepsCrashingIsHandedLeadershipEverMoreRarely(int others) {
        SimNode flapping = cluster.followers().get(0);
        cluster.nodes().forEach(node -> node.prioritize(node == flapping ? 100 : others));
        Set<SimNode> successors = new HashSet<>();
        for (int crashes = 0; crashes < 6; crashes++) {
            awaitLeader(flapping, 20 * MINUTE);
            cluster.run(SECOND);
            flapping.kill();
            awaitAnyLeader();
            successors.add(cluster.leader());
            flapping.start();
        }
        List<Long> times = transferTimes(flapping);
        assertThat(times).hasSize(6);
        for (int i = 1; i < times.size(); i++) {
            long wait = MINUTE << (i - 1);
            assertThat(times.get(i) - times.get(i - 1)).isBetween(wait, wait + 2 * SECOND);
        }
        assertThat(successors).as("the back-off must outlive a leader").hasSize(2);
    }

    @Test
    void aFailedTransferIsRepeatedEverMoreRarely() {
        SimNode deaf = cluster.followers().get(0);
        deaf.prioritize(100);
        cluster.network().drop(TimeoutNow.class::isInstance);
        cluster.run(6 * MINUTE);
        assertThat(transferTimes(deaf))
                .as("after 10 s, then 1 and 2 minutes later")
                .hasSize(3);
        cluster.write();
    }

    @Test
    void aNodeThatRestartsEveryFewSecondsIsNotHandedLeadership() {
        SimNode unsteady = cluster.followers().get(0);
        unsteady.prioritize(100);
        for (int i = 0; i < 10; i++) {
            cluster.run(6 * SECOND);
            unsteady.kill();
            cluster.run(HEARTBEAT);
            unsteady.start();
        }
        assertThat(transferTimes(unsteady)).isEmpty();
    }

    @Test
    void aNodeThatLagsIsNeitherHandedLeadershipNorChosenAsSuccessor() {
        SimNode lagging = cluster.followers().get(0);
        SimNode other = cluster.followers().get(1);
        lagging.prioritize(100);
        lagging.stallDisk(10 * MINUTE, () -> {});
        cluster.write();
        cluster.run(MINUTE);
        assertThat(transferTimes(lagging)).isEmpty();

        cluster.transfer(cluster.leader(), null);
        awaitLeader(other, SECOND);
    }

    @Test
    void aNodeThatHasLaggedMustKeepUpBeforeItIsHandedLeadership() {
        SimNode lagging = cluster.followers().get(0);
        lagging.prioritize(100);
        dropEntriesTo(lagging);
        cluster.write();
        cluster.run(20 * SECOND);

        cluster.network().drop(m -> false);
        cluster.run(8 * SECOND);
        assertThat(transferTimes(lagging)).isEmpty();
        awaitLeader(lagging, HANDS_ON_WITHIN);
    }

    @Test
    void leadershipReturnsSoonAfterEachTransferByAnOperator() {
        SimNode preferred = cluster.followers().get(0);
        SimNode other = cluster.followers().get(1);
        preferred.prioritize(100);
        for (int i = 0; i < 4; i++) {
            awaitLeader(preferred, HANDS_ON_WITHIN);
            cluster.run(SECOND);
            cluster.transfer(preferred, other.id());
            awaitLeader(other, SECOND);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aTransferWithoutTargetPicksTheHighestPriority(int follower) {
        cluster = Scenario.of(5);
        SimNode highest = cluster.followers().get(follower);
        cluster.leader().prioritize(100);
        highest.prioritize(51);
        cluster.run(SECOND);
        cluster.transfer(cluster.leader(), null);
        awaitLeader(highest, SECOND);
    }

    @Tag("slow")
    @Test
    void randomRunsTransferLeadershipByPriority() {
        long transfers = 0;
        for (int seed = 1; seed <= 30 && transfers == 0; seed++) {
            Simulator world = new Simulator(SimPlan.random(seed).withClients(1));
            world.runPlan();
            transfers += world.priorities().transfers().size();
        }
        assertThat(transfers).isPositive();
    }
}
