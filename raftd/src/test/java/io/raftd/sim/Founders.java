package io.raftd.sim;

import io.raftd.node.NodeOptions.Listed;

import java.util.List;

/** The {@code --bootstrap} list of a simulated cluster, and how its people keep it. */
public final class Founders {
    private final Simulator world;
    private final List<Listed> list;
    private boolean kept;
    private boolean updated;

    Founders(Simulator world, List<Listed> list) {
        this.world = world;
        this.list = List.copyOf(list);
    }

    /** {@code autopilots} is the probability that a node has the autopilot. */
    void drawCommandLines(double autopilots) {
        SeededRandom random = world.random().fork("command lines");
        kept = autopilots > 0 || random.withProbability(0.5);
        updated = random.withProbability(0.5);
        world.nodes()
                .forEach(node -> node.commandLine().autopilot(random.withProbability(autopilots)));
    }

    List<Listed> list() {
        return list;
    }

    /**
     * Returns whether the list stays in place. It goes if it would found a second cluster, of which
     * the doctor warns.
     */
    boolean keepList() {
        return kept && list.stream().anyMatch(each -> !world.node(each.node()).isLost());
    }

    /** Returns whether the command lines have the nodes' current addresses, and not their first. */
    public boolean updateSeeds() {
        return updated;
    }

    /** Returns the addresses at which a node without data looks for the cluster. */
    public List<String> seeds() {
        return list.stream()
                .map(each -> updated ? world.node(each.node()).address() : each.address())
                .toList();
    }
}
