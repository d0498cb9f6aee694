package io.raftd.sim.campaign;

import static java.util.stream.Collectors.joining;

import io.raftd.sim.RunStatistics;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/** Supplies the seeds for a series of simulator runs, and summarizes the results. */
final class Seeds {
    private Seeds() {}

    /** Returns this seed and all later ones. */
    static PrimitiveIterator.OfLong from(long first) {
        return LongStream.iterate(first, seed -> seed + 1).iterator();
    }

    /** Formats the statistics as a few lines of text. */
    static String describe(RunStatistics totals, long tookNs) {
        double seconds = tookNs / 1e9;
        return """
                %,d runs, %,d events, %,.0f virtual s in %,.0f s; no violation
                %,d requests done, %,d of unknown outcome
                faults: %s
                deaths: %s
                %s""".formatted(
                        totals.runs(),
                        totals.events(),
                        totals.virtualSeconds(),
                        seconds,
                        totals.done(),
                        totals.unknown(),
                        list(totals.faultCounts()),
                        list(totals.deaths()),
                        totals.judged());
    }

    private static String list(Map<?, Long> counts) {
        return counts.entrySet().stream()
                .map(e -> "%s %,d".formatted(e.getKey(), e.getValue()))
                .collect(joining(", "));
    }
}
