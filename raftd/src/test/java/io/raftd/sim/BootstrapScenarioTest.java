package io.raftd.sim;

import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.names.MemberState;
import io.raftd.sim.files.FreeSpace;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios for bootstrapping a cluster from a list of initial members. */
class BootstrapScenarioTest {
    @Test
    void bootstrapWaitsForAllNodes() {
        Simulator world = new Simulator(SimPlan.calm(1, 3));
        world.nodes().get(0).start();
        world.nodes().get(1).start();
        world.run(20 * SECOND);
        assertThat(status(world.nodes().get(0)).state()).isEqualTo(MemberState.FORMING);
        assertThat(status(world.nodes().get(0)).alarms().hint())
                .asString()
                .startsWith("waiting for n3=")
                .contains(" to connect to n1 at ");
        world.nodes().get(2).start();
        world.settle();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void newClusterDoesNotWaitForAnElectionTimeout(int nodes) {
        for (long seed = 1; seed <= 3; seed++) {
            Simulator world = new Simulator(SimPlan.calm(seed, nodes));
            world.start();
            world.await("a node leads", SECOND * 3 / 4, () -> world.leader() != null);
            world.settle();
            assertThat(status(world.node("n1")).term()).isOne();
        }
    }

    @Test
    void theOthersNameTheNodeThatTheyWaitFor() {
        Simulator world = new Simulator(SimPlan.calm(1, 2));
        world.start();
        world.nodes().get(0).stallDisk(5 * SECOND, () -> {});
        world.run(3 * SECOND);
        assertThat(status(world.nodes().get(1)).alarms().hint())
                .asString()
                .startsWith("waiting for n1=")
                .endsWith(" to form the cluster");
        world.settle();
    }

    @Test
    void nodeSaysThatItsLogWaitsForSpace() {
        Simulator world = new Simulator(SimPlan.calm(1, 2));
        SimNode first = world.nodes().get(0);
        first.start();
        world.run(SECOND);
        first.files().space().setFree(0);
        world.nodes().get(1).start();
        world.run(5 * SECOND);
        assertThat(status(first).alarms().full()).isTrue();
        assertThat(status(first).alarms().hint()).asString().contains("disk space");
        first.files().space().setFree(FreeSpace.AMPLE);
        world.settle();
    }

    @Test
    void wipedNodeDoesNotRejoinByItself() {
        Scenario cluster = Scenario.of(3);
        SimNode wiped = cluster.followers().get(0);
        UUID lost = replica(wiped).disk();
        wiped.kill();
        wiped.files().wipe();
        wiped.start();
        cluster.run(20 * SECOND);
        assertThat(status(wiped).state()).isEqualTo(MemberState.WAITING);
        assertThat(status(wiped).alarms().hint())
                .asString()
                .contains("raftctl member replace " + wiped.id());
        assertThat(replica(wiped).disk()).isNotEqualTo(lost);
        cluster.write();
    }

    @Test
    void wipedLoneFounderHeedsTheCallOfItsGrownCluster() {
        Simulator world = Simulator.operated(SimPlan.calm(1, 3), 1, 1, 200);
        world.run(5 * SECOND);
        world.nodes().forEach(SimNode::startIfDown);
        world.run(40 * SECOND);
        SimNode founder = world.node("n1");
        founder.commandLine().keepBootstrap();
        founder.loseDisk();
        world.run(40 * SECOND);
        assertThat(status(founder).cluster()).isEqualTo(status(world.node("n2")).cluster());
        assertThat(world.invariants().committedConfiguration().isVoter(replica(founder)))
                .isTrue();
    }

    @Test
    void wipedFoundersFormNothingWhileTheirGrownClusterMissesThemAll() {
        Simulator world = Simulator.operated(SimPlan.calm(1, 5), 2, 1, 200);
        world.nodes().forEach(SimNode::startIfDown);
        world.run(40 * SECOND);
        List<SimNode> founders = world.nodes().subList(0, 2);
        founders.forEach(SimNode::kill);
        for (SimNode founder : founders) {
            founder.commandLine().keepBootstrap();
            founder.loseDisk();
            world.run(20 * SECOND);
        }
        assertThat(founders)
                .allSatisfy(founder -> assertThat(status(founder).alarms().hint())
                        .asString()
                        .contains("--bootstrap nodes with --join"));
    }

    @Test
    void nodeDoesNotSpinWhileBootstrapWaitsForDisk() {
        Simulator world = new Simulator(SimPlan.calm(1, 3));
        world.start();
        world.nodes().forEach(node -> node.stallDisk(5 * SECOND, () -> {}));
        world.run(5 * SECOND);
        world.settle();
    }
}
