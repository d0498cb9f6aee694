package io.raftd.sim;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.TreeMap;

/**
 * Counts how many of its cases each check has judged rather than excused. A check that excuses
 * nearly all of them passes whatever the code does.
 */
public final class Judgements {
    /** The share of fewer cases is a matter of chance. */
    private static final int LEAST_CASES = 20;

    private static final int LEAST_PERCENT = 10;

    private final Map<String, Share> shares = new TreeMap<>();

    private record Share(long judged, long cases) {
        Share plus(Share other) {
            return new Share(judged + other.judged, cases + other.cases);
        }

        long percent() {
            return 100 * judged / cases;
        }

        @Override
        public String toString() {
            return "%d%% of %,d".formatted(percent(), cases);
        }
    }

    /** Counts one case of a check, and returns {@code judged}. */
    public boolean judges(String check, boolean judged) {
        shares.merge(check, new Share(judged ? 1 : 0, 1), Share::plus);
        return judged;
    }

    public Judgements plus(Judgements other) {
        Judgements sum = new Judgements();
        sum.shares.putAll(shares);
        other.shares.forEach((check, share) -> sum.shares.merge(check, share, Share::plus));
        return sum;
    }

    /** Fails if a check has nearly stopped judging. One run may rightly be excused throughout. */
    public void check(long runs) {
        shares.forEach((check, share) -> Violation.unless(
                Math.min(runs, share.cases) < LEAST_CASES || share.percent() >= LEAST_PERCENT,
                "the check '%s' has judged only %s cases",
                check,
                share));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Judgements that && shares.equals(that.shares);
    }

    @Override
    public int hashCode() {
        return shares.hashCode();
    }

    @Override
    public String toString() {
        return shares.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(joining("; ", "judged: ", ""));
    }
}
