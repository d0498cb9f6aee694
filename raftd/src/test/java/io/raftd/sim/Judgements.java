package io.raftd.sim;

import java.util.EnumMap;
import java.util.Map;

/** Counts how many of its cases each {@link Check} has judged rather than excused, in one run. */
public final class Judgements {
    private final Map<Check, Integer> cases = new EnumMap<>(Check.class);
    private final Map<Check, Integer> judgedCases = new EnumMap<>(Check.class);

    /** Counts one case of a check, and returns {@code judged}. */
    public boolean judges(Check check, boolean judged) {
        cases.merge(check, 1, Integer::sum);
        judgedCases.merge(check, judged ? 1 : 0, Integer::sum);
        return judged;
    }

    /** Returns the shares of this run. A check that has had no case has none. */
    public JudgedShares shares() {
        Map<Check, JudgedShares.Share> shares = new EnumMap<>(Check.class);
        cases.forEach((check, all) -> {
            int judged = judgedCases.getOrDefault(check, 0);
            shares.put(check, new JudgedShares.Share((double) judged / all, 1, judged, all));
        });
        return new JudgedShares(shares, 1);
    }
}
