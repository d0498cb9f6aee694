package io.raftctl.lab.drill;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the observations made in one step of a failure drill. Each observation supports or
 * contradicts the step's claim about the cluster.
 */
final class Evidence {
    private final List<Fact> all = new ArrayList<>();

    /**
     * One observation.
     *
     * @param fits whether the observation supports the claim
     */
    record Fact(String what, boolean fits) {}

    /** Records an observation and whether it supports the claim. */
    void expect(boolean fits, String what) {
        all.add(new Fact(what, fits));
    }

    List<Fact> all() {
        return List.copyOf(all);
    }
}
