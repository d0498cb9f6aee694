package io.raftd.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the simulator itself is deterministic and detects data loss. Also replays a seed that
 * once failed.
 */
class SimulatorTest {
    @Test
    void sameSeedProducesSameRun() {
        Simulator once = new Simulator(SimPlan.random(3));
        once.runPlan();
        Simulator again = new Simulator(SimPlan.random(3));
        again.runPlan();
        Simulator other = new Simulator(SimPlan.random(4));
        other.runPlan();

        assertThat(again.timeline().hash()).isEqualTo(once.timeline().hash());
        assertThat(other.timeline().hash()).isNotEqualTo(once.timeline().hash());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 7})
    void clusterBootstrapsWithOneElectionAndServes(int nodes) {
        Simulator world = new Simulator(SimPlan.calm(nodes, nodes).withClients(3));
        world.start();
        world.settle();
        world.await(
                "over 100 operations are done",
                10 * SimPlan.SECOND,
                () -> world.workload().done() > 100);
        world.endAllFaults();
        world.agree();
        assertThat(world.invariants().elections().highestTerm()).isEqualTo(1);
    }

    @Test
    void faultThatHasEndedIgnoresLaterCrash() {
        Simulator world = new Simulator(SimPlan.calm(1, 1).withClients(3), 100_000);
        world.start();
        world.settle();
        world.inject(Fault.DEATH_AT_A_WRITE, world.random());
        world.endAllFaults();

        world.nodes().get(0).files().faults().killAfter(0);
        world.run(2 * SimPlan.SECOND);

        assertThat(world.timeline().toString()).containsOnlyOnce("has died");
    }

    @Test
    void detectsDiskThatIgnoresFsync() {
        Simulator world = new Simulator(SimPlan.calm(1, 3).withClients(3));
        world.start();
        world.settle();
        world.nodes().forEach(node -> node.files().faults().forgetFsyncs(true));
        world.await(
                "over 100 operations are done",
                10 * SimPlan.SECOND,
                () -> world.workload().done() > 100);

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 10; i++) {
                        world.nodes().forEach(SimNode::losePower);
                        world.endAllFaults();
                        world.run(SimPlan.SECOND);
                    }
                })
                .isInstanceOf(Violation.class)
                .hasMessageContaining("comes back with")
                .hasMessageContaining("seed 1 at")
                .hasMessageContaining("n1 ");
    }

    /**
     * If duplicated messages kept arriving after the faults end, a late AppendEntries could make a
     * dead leader appear alive.
     */
    @Test
    void endingFaultsCancelsPendingDuplicates() {
        Simulator world = new Simulator(SimPlan.calm(1, 3));
        world.quality(new SimPlan.Network(SimPlan.MILLISECOND / 4, 0, 1, 0, 0));
        AtomicInteger arrived = new AtomicInteger();
        for (int i = 0; i < 100; i++) {
            world.network().send(0, 1, arrived::incrementAndGet);
        }
        world.run(SimPlan.SECOND);
        world.endAllFaults();
        int before = arrived.get();
        assertThat(before).isBetween(101, 199);
        world.run(60 * SimPlan.SECOND);
        assertThat(arrived).hasValue(before);
    }

    @Test
    void differentSeedsSelectDifferentFaults() {
        EnumSet<Fault> some = EnumSet.copyOf(SimPlan.random(1).faults());
        assertThat(LongStream.range(2, 10).mapToObj(seed -> SimPlan.random(seed).faults()))
                .anyMatch(faults -> !faults.equals(some));
    }

    /**
     * With this seed, the leader is the only voter. Its disk is stalled, so new entries are not
     * stored. They are not sent either, because the leader does not yet know which features the
     * learner supports. When the leader finally sends an entry, the simulator has never seen the
     * preceding entry on a disk or on the network.
     */
    @Test
    @Tag("slow")
    void leaderMaySendEntryWithUnseenPredecessor() {
        new Simulator(SimPlan.random(1042788638874047716L).withCoordination(false)).runPlan();
    }
}
