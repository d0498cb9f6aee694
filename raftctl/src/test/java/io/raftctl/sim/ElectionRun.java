package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * One seed of a cluster that loses its leader after a minority has missed some changes of members.
 * Whatever the election timeout, and however long the links have been idle, the rest must elect
 * one.
 */
final class ElectionRun {
    private final SeededRandom random;
    private final int size;
    private final long timeout;
    private final Simulator world;
    private final Troubles troubles;
    private final Writer writer;
    private final Workstation raftctl;

    ElectionRun(long seed, int lines) {
        random = new SeededRandom(seed).fork("elections");
        size = random.pick(List.of(3, 3, 4, 5));
        timeout = random.pick(List.of(500, 1000, 5000, 20_000, 60_000)) * MILLISECOND;
        world = Simulator.operated(OperatedRun.plan(seed, 2 * size, 1000, timeout), size, 0, lines);
        troubles = new Troubles(world);
        writer = new Writer(world);
        raftctl = new Workstation(world, id -> {
            throw new AssertionError("nobody restarts " + id);
        });
    }

    void run() {
        world.guarded(() -> {
            checkCommits("at its start");
            world.run(2 * timeout);
            SimNode leader = requireNonNull(world.leader());
            List<SimNode> followers = new ArrayList<>(world.nodes().subList(0, size));
            followers.remove(leader);
            int absent = 1 + random.below((size - 1) / 2);
            followers.subList(0, absent).forEach(SimNode::kill);
            for (SimNode follower : followers.subList(absent, size - 1)) {
                if (random.withProbability(0.8)) {
                    replace(follower, world.nodes().get(size + follower.endpoint()));
                }
            }
            for (SimNode behind : followers.subList(0, absent)) {
                troubles.obstruct(leader, behind, random.pick(List.of(1, 3)));
                behind.startIfDown();
            }
            world.run(random.below(60 * SECOND));
            troubles.strike(random.pick(List.of(Troubles.Kind.CRASH, Troubles.Kind.PAUSE)), leader);
            checkCommits("after the loss of " + leader.id());
        });
    }

    private void replace(SimNode old, SimNode successor) {
        troubles.startEmpty(successor);
        world.run(SECOND);
        Workstation.Result result =
                raftctl.run("member", "replace", old.id(), successor.id(), successor.address());
        Violation.unless(result.exit() == 0, "A safe command fails: %s", result);
    }

    private void checkCommits(String when) {
        Violation.unless(
                writer.commitsWithin(Troubles.GRACE + 10 * timeout),
                "A connected majority elects no leader %s",
                when);
    }
}
