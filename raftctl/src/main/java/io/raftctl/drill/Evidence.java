package io.raftctl.drill;

import java.util.ArrayList;
import java.util.List;

/** What was seen for a claim, or against it; on the way. */
final class Evidence {
    private final List<Fact> all = new ArrayList<>();

    /**
     * One thing that was seen.
     *
     * @param fits whether it is as claimed
     */
    record Fact(String what, boolean fits) {}

    /** Notes what was seen, and whether it is as claimed. */
    void expect(boolean fits, String what) {
        all.add(new Fact(what, fits));
    }

    List<Fact> all() {
        return List.copyOf(all);
    }
}
