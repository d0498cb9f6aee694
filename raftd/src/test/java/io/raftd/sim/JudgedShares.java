package io.raftd.sim;

import static java.util.stream.Collectors.joining;

import java.util.EnumMap;
import java.util.Map;

/**
 * The share of its cases that each {@link Check} has judged in a series of runs, as the mean of the
 * runs' own shares. Every run weighs the same, because its cases are not independent: one lost disk
 * may excuse thousands of them. Runs with different seeds are independent.
 *
 * <p>A series may stay below a check's floor by chance, so it fails only if chance is an unlikely
 * explanation. The mean of n independent values between 0 and 1, whose expectation is at least f,
 * is at most m &lt; f with a probability of at most exp(-n D(m, f)), where D is the relative
 * entropy. This is the Chernoff-Hoeffding bound, and it holds however the values are distributed.
 * With a floor of 90%, 20 runs fail at 52%, 300 runs at 81%, and 5,000 runs at 88%.
 *
 * <p>That bound cannot fail a short series if the floor is low or the check has few cases. So from
 * {@value #ENOUGH} runs and cases on, every check must also judge a tenth of all its cases.
 *
 * @param runs the length of the series, including the runs in which a check had no case
 */
public record JudgedShares(Map<Check, Share> shares, long runs) {
    public static final JudgedShares NONE = new JudgedShares(Map.of(), 0);

    private static final int ENOUGH = 20;

    /** How often, at most, a series fails because of a check that keeps its floor. */
    private static final double FALSE_ALARMS = 1e-4;

    /** The sum of one check's shares in the runs in which it had a case, and its totals. */
    record Share(double sum, long runs, long judged, long cases) {
        Share plus(Share other) {
            return new Share(
                    sum + other.sum, runs + other.runs, judged + other.judged, cases + other.cases);
        }

        boolean isClearlyBelow(double floor) {
            double mean = sum / runs;
            double entropy = term(mean, floor) + term(1 - mean, 1 - floor);
            return mean < floor && Math.exp(-runs * entropy) < FALSE_ALARMS;
        }

        private static double term(double seen, double expected) {
            return seen == 0 ? 0 : seen * Math.log(seen / expected);
        }

        @Override
        public String toString() {
            return "%.0f%% in %,d runs".formatted(100 * sum / runs, runs);
        }
    }

    /** Adds runs with other seeds. */
    public JudgedShares plus(JudgedShares other) {
        Map<Check, Share> sums = new EnumMap<>(Check.class);
        sums.putAll(shares);
        other.shares.forEach((check, share) -> sums.merge(check, share, Share::plus));
        return new JudgedShares(sums, runs + other.runs);
    }

    /** Fails if a check is further below its floor than chance explains. */
    public void checkFloors() {
        shares.forEach((check, share) -> Violation.unless(
                !share.isClearlyBelow(check.floorPercent / 100.0)
                        && (Math.min(runs, share.cases) < ENOUGH
                                || 10 * share.judged >= share.cases),
                "the check %s has judged only %s, but its floor is %d%%",
                check,
                share,
                check.floorPercent));
    }

    @Override
    public String toString() {
        return shares.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(joining("; ", "judged: ", ""));
    }
}
