package io.raftd.sim;

import io.raftd.raft.Priorities;

import java.util.ArrayList;
import java.util.List;

/** Gives the nodes random leader priorities, and records the transfers that priority causes. */
final class SimPriorities {
    private static final long MEAN_CHANGE_INTERVAL = 15 * SimPlan.SECOND;

    private final Simulator world;
    private final List<Transfer> transfers = new ArrayList<>();
    private boolean shuffling;

    /** A transfer that began at {@code time}, in nanoseconds. */
    record Transfer(String target, long time) {}

    SimPriorities(Simulator world) {
        this.world = world;
    }

    /** In half of all runs, picks priorities and keeps changing them until {@link #level}. */
    void shuffle(SeededRandom random) {
        shuffling = random.withProbability(0.5);
        if (shuffling) {
            world.nodes().forEach(node -> node.prioritize(any(random)));
            changeLater(random);
        }
    }

    private void changeLater(SeededRandom random) {
        world.events().after(random.exponential(MEAN_CHANGE_INTERVAL), () -> {
            if (shuffling) {
                world.anyNode(random).prioritize(any(random));
                changeLater(random);
            }
        });
    }

    private static int any(SeededRandom random) {
        return random.pick(List.of(0, 0, 1, 50, 50, 99, 100));
    }

    /** Makes the priorities equal, so that a healthy leader has no reason to hand over. */
    void level() {
        if (shuffling) {
            shuffling = false;
            world.nodes().forEach(node -> node.prioritize(Priorities.DEFAULT));
        }
    }

    void handedTo(String node) {
        transfers.add(new Transfer(node, world.events().now()));
    }

    List<Transfer> transfers() {
        return transfers;
    }
}
