package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Message;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader removes itself. Before the other voter has the last configuration, some move. */
class UnfinishedRemovalTest {
    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void doctorLeadsToALeader(boolean leaderMoves, boolean otherMoves) {
        Simulator world = Simulator.operated(OperatedRun.plan(1, 2, 1000), 2, 0, 200);
        Troubles troubles = new Troubles(world);
        Truth truth = new Truth(world, troubles);
        Writer writer = new Writer(world);
        Workstation raftctl = new CommandCheck(truth, writer).raftctl();
        assertThat(writer.commitsWithin(20 * SECOND)).isTrue();
        SimNode leader = requireNonNull(world.leader());
        SimNode other = world.nodes().get(1 - leader.endpoint());
        world.run(SECOND);
        long joint = world.invariants().committedIndex() + 1;
        Runnable mend = world.network()
                .addObstacle(
                        (from, to, message) -> message instanceof Message.AppendEntries append
                                && append.entries().stream()
                                        .anyMatch(entry -> entry.index() > joint),
                        () -> {});
        raftctl.run("member", "remove", leader.id());
        troubles.moveAway(world.nodes().stream()
                .filter(node -> node == leader ? leaderMoves : otherMoves)
                .toList());
        troubles.changed();
        mend.run();
        assertThat(writer.commitsWithin(20 * SECOND)).isFalse();

        world.guarded(
                () -> assertThat(new AdviceCheck(truth, writer, raftctl, world.random()).mend())
                        .isTrue());

        assertThat(truth.voters()).map(truth::machine).containsExactly(other);
    }
}
