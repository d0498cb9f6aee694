package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A far follower needs longer for a snapshot's history than the leader for its next snapshots. */
class CatchUpTest {
    @Test
    @Tag("slow")
    void transferOfALongHistoryEndsUnderLoad() {
        Simulator world = Simulator.operated(OperatedRun.plan(1, 3, 30), 3, 1, 200);
        world.run(10 * SECOND);
        SimNode far = world.node("n3");
        far.kill();
        new Writer(world).load(200 * MILLISECOND, Writer.LARGE_VALUE);
        world.run(300 * SECOND);
        OperatedRun.makeFar(world, far);

        far.startIfDown();
        world.run(200 * SECOND);

        assertThat(requireNonNull(far.status()).log().appliedIndex())
                .isGreaterThan(world.invariants().committedIndex() - 10);
    }
}
