package io.raftd.sim;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The totals of one or more simulated runs.
 *
 * @param runs the number of runs that passed
 * @param events the number of events processed
 * @param virtualNs the virtual time that elapsed
 * @param done the number of requests whose outcome the client learned
 * @param unknown the number of requests with an unknown outcome
 * @param faultCounts the number of times that each fault had an effect
 * @param deaths the number of crashes during each kind of file operation. A count of 0 means that
 *     such operations ran, but no crash interrupted them.
 */
public record RunStatistics(
        long runs,
        long events,
        long virtualNs,
        long done,
        long unknown,
        Map<Fault, Long> faultCounts,
        Map<String, Long> deaths,
        JudgedShares judged) {
    public static final RunStatistics NONE =
            new RunStatistics(0, 0, 0, 0, 0, Map.of(), Map.of(), JudgedShares.NONE);

    public RunStatistics plus(RunStatistics other) {
        Map<Fault, Long> faultSums = new EnumMap<>(Fault.class);
        faultSums.putAll(faultCounts);
        other.faultCounts.forEach((fault, times) -> faultSums.merge(fault, times, Long::sum));
        Map<String, Long> crashSums = new TreeMap<>(deaths);
        other.deaths.forEach((point, times) -> crashSums.merge(point, times, Long::sum));
        return new RunStatistics(
                runs + other.runs,
                events + other.events,
                virtualNs + other.virtualNs,
                done + other.done,
                unknown + other.unknown,
                faultSums,
                crashSums,
                judged.plus(other.judged));
    }

    public RunStatistics withJudged(JudgedShares shares) {
        return new RunStatistics(
                runs, events, virtualNs, done, unknown, faultCounts, deaths, shares);
    }

    /** Returns the kinds of faults that never had an effect. */
    public Set<Fault> missing() {
        Set<Fault> missing = EnumSet.allOf(Fault.class);
        missing.removeAll(faultCounts.keySet());
        return missing;
    }

    /** Returns the kinds of file operations at which no process ever crashed. */
    public Set<String> uncoveredCrashPoints() {
        Set<String> uncoveredCrashPoints = new TreeSet<>(deaths.keySet());
        uncoveredCrashPoints.removeIf(point -> deaths.getOrDefault(point, 0L) > 0);
        return uncoveredCrashPoints;
    }

    public double virtualSeconds() {
        return virtualNs / 1e9;
    }
}
