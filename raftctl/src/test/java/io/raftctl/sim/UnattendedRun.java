package io.raftctl.sim;

import static io.raftctl.sim.Workstation.text;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;

import io.raftd.raft.model.Configuration;
import io.raftd.sim.Judgements;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One seed of a cluster with the autopilot and no operator. Its nodes are killed, wiped, damaged
 * and moved, a minority at a time, and a supervisor starts them again. Each time, the cluster must
 * be healthy again within a minute.
 */
final class UnattendedRun {
    private static final int ROUNDS = 6;
    private static final List<Troubles.Kind> LOSSES = List.of(
            Troubles.Kind.CRASH,
            Troubles.Kind.WIPE,
            Troubles.Kind.WIPE,
            Troubles.Kind.DAMAGE,
            Troubles.Kind.DAMAGE);

    private final Simulator world;
    private final SeededRandom random;
    private final Troubles troubles;
    private final Truth truth;
    private final Writer writer;
    private final Workstation raftctl;
    private final int founders;
    private int voters;

    UnattendedRun(long seed, int lines) {
        random = new SeededRandom(seed).fork("unattended");
        founders = random.pick(List.of(3, 3, 4, 5, 5, 7));
        voters = founders;
        world = Simulator.operated(
                OperatedRun.plan(seed, founders + 1, random), founders, 1, lines);
        troubles = new Troubles(world);
        truth = new Truth(world, troubles);
        writer = new Writer(world);
        HarmCheck.watch(truth);
        raftctl = new Workstation(world, id -> {
            throw new AssertionError("nobody restarts " + id);
        });
    }

    /** Runs the seed, and returns the kinds of trouble in it. */
    Set<Troubles.Kind> run() {
        world.guarded(() -> {
            Violation.unless(writer.commitsWithin(20 * SECOND), "the cluster does not form");
            writer.load(200 * MILLISECOND, random.pick(List.of(20, Writer.LARGE_VALUE)));
            pause(2 * SECOND);
            for (int round = 0; round < ROUNDS; round++) {
                strike();
                awaitHealth();
            }
        });
        return troubles.seen();
    }

    /**
     * Wipes a majority. Nothing may be founded or replaced, and the doctor must lead to recovery.
     */
    void loseMajority() {
        world.guarded(() -> {
            Violation.unless(writer.commitsWithin(20 * SECOND), "the cluster does not form");
            pause(2 * SECOND);
            Configuration before = truth.committed();
            victims(founders / 2 + 1).forEach(node -> troubles.strike(Troubles.Kind.WIPE, node));
            pause(120 * SECOND);
            Violation.unless(
                    truth.configurations().allMatch(before::equals),
                    "The members change without a quorum");
            Violation.unless(
                    !new AdviceCheck(truth, writer, raftctl, random).mend(),
                    "The doctor does not lead to recovery");
            new RecoveryCheck(truth, raftctl).check();
        });
    }

    private void strike() {
        List<SimNode> victims = victims(1 + random.below(Math.min(2, (voters - 1) / 2)));
        if (voters == founders && random.withProbability(0.1) && isAnySeedAMember(List.of())) {
            troubles.startEmpty(world.nodes().get(voters++));
        } else if (random.withProbability(0.15)) {
            moveAll();
        } else {
            for (SimNode node : victims) {
                // A node that has lost its data and its address has only the seeds to go by.
                boolean moves = random.withProbability(0.3);
                if (!moves || world.founders().updateSeeds() && random.withProbability(0.5)) {
                    Troubles.Kind loss = random.pick(LOSSES);
                    boolean stranded = loss == Troubles.Kind.WIPE && !isAnySeedAMember(victims);
                    troubles.strike(stranded ? Troubles.Kind.DAMAGE : loss, node);
                }
                if (moves) {
                    troubles.moveAway(List.of(node));
                }
                world.events().after(random.exponential(SECOND), node::startIfDown);
                pause(random.exponential(random.pick(List.of(SECOND / 100, 8 * SECOND))));
            }
        }
    }

    /** Otherwise an empty node cannot tell its cluster from a neighbour, and needs an operator. */
    private boolean isAnySeedAMember(List<SimNode> except) {
        return world.nodes().subList(0, voters).stream()
                .filter(node -> !except.contains(node))
                .map(SimNode::address)
                .anyMatch(world.founders().seeds()::contains);
    }

    /** The nodes find each other at the addresses that they have swapped, or by their new seeds. */
    private void moveAll() {
        List<SimNode> all = victims(voters);
        if (world.founders().updateSeeds() && random.withProbability(0.5)) {
            troubles.moveAway(all);
        } else {
            troubles.rotate(all);
        }
    }

    private List<SimNode> victims(int count) {
        List<SimNode> left = new ArrayList<>(world.nodes().subList(0, voters));
        List<SimNode> drawn = new ArrayList<>();
        while (drawn.size() < count) {
            drawn.add(left.remove(random.below(left.size())));
        }
        return drawn;
    }

    private void awaitHealth() {
        long deadline = world.events().now() + 60 * SECOND;
        while (true) {
            pause(2 * SECOND);
            Workstation.Result health = raftctl.run("health");
            if (health.exit() == 0
                    && truth.isSound()
                    && truth.isSettled()
                    && truth.voters().size() == voters) {
                Violation.unless(writer.commitsWithin(truth.commitBound()), "nothing commits");
                return;
            }
            if (health.objects("reasons").stream()
                    .anyMatch(reason -> text(reason, "code").equals("keeps_failing"))) {
                deadline = world.events().now() + 60 * SECOND;
            }
            Violation.unless(
                    world.events().now() < deadline,
                    "The cluster does not mend itself: %s",
                    health);
        }
    }

    Judgements judgements() {
        return world.judgements();
    }

    private void pause(long time) {
        world.events().run(world.events().now() + time);
    }
}
