package io.raftctl.cluster.timeline;

import io.raftd.text.Phrases;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A period in which the cluster could not commit anything, because it had no leader or its leader
 * could not commit.
 *
 * @param timeMs when the outage began, in ms since the epoch. If the outage's length is unknown,
 *     this is only the earliest time at which it may have begun.
 * @param term the term in which the outage began
 * @param began the faults that cost the cluster its leader or its quorum, or empty if unknown
 * @param prolonged the other faults during the outage, including those that began before it
 * @param end how the outage ended, or null if no node has recorded an end
 * @param breaks how often the outage ended, only to begin again within {@link #LONGEST_BREAK_MS}.
 *     Writes may have committed at those moments, as they do on a very slow disk.
 */
public record Outage(
        long timeMs,
        long term,
        List<OutageFactor> began,
        List<OutageFactor> prolonged,
        @Nullable End end,
        int breaks) {
    /**
     * The shortest outage that is reported. Anything shorter counts as an ordinary change of
     * leader, or as a slow write.
     */
    static final long SHORTEST_MS = 3000;

    /** The longest gap between two outages that still lets {@link #listed} report them as one. */
    private static final long LONGEST_BREAK_MS = 1000;

    /**
     * The end of an outage.
     *
     * @param durationMs the length of the outage, or null if unknown
     * @param by what ended it: the faults from which nodes recovered, and the election if there was
     *     one
     */
    public record End(long timeMs, long term, @Nullable Long durationMs, List<OutageFactor> by) {}

    public Outage {
        List<OutageFactor> first = began;
        prolonged = prolonged.stream()
                .distinct()
                .filter(factor -> !first.contains(factor))
                .toList();
    }

    /** Creates an outage without breaks. */
    public Outage(
            long timeMs,
            long term,
            List<OutageFactor> began,
            List<OutageFactor> prolonged,
            @Nullable End end) {
        this(timeMs, term, began, prolonged, end, 0);
    }

    public @Nullable Long durationMs() {
        return end == null ? null : end.durationMs;
    }

    /**
     * Returns whether the outage overlaps the Raft term with the number {@code other}: the outage
     * began in that term, ended in it, or lasted through it.
     */
    public boolean touches(long other) {
        return term <= other && (end == null || other <= end.term);
    }

    /**
     * Describes the outage for the operator. The keys are labels such as "began" and "ended", in
     * the order in which to print them, and each value is the text for that label.
     */
    public Map<String, String> story() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("no commits for", length());
        lines.put("began", words(began, OutageFactor::fault));
        if (!prolonged.isEmpty()) {
            lines.put("prolonged", words(prolonged, OutageFactor::fault));
        }
        lines.put(
                "ended",
                end == null ? "no end is recorded" : words(end.by, OutageFactor::recovery));
        return lines;
    }

    /** Describes the length, such as "24 s, with 5 breaks of up to 1 s", or as "unknown". */
    private String length() {
        Long ms = durationMs();
        if (ms == null) {
            return "unknown";
        }
        return breaks == 0
                ? Phrases.duration(ms)
                : "%s, with %s of up to %s"
                        .formatted(
                                Phrases.duration(ms),
                                Phrases.count(breaks, "break"),
                                Phrases.duration(LONGEST_BREAK_MS));
    }

    private static String words(List<OutageFactor> factors, Function<OutageFactor, String> text) {
        return factors.isEmpty()
                ? "unknown"
                : factors.stream().map(text).distinct().collect(Collectors.joining("; "));
    }

    /**
     * Returns whether the outage is long enough to be reported, which means at least
     * {@link #SHORTEST_MS}. If its exact length is unknown, the difference between the times of its
     * start and end is used. An outage without a known end is always reported.
     */
    boolean isNotable() {
        return end == null
                || Objects.requireNonNullElse(end.durationMs, Math.abs(end.timeMs - timeMs))
                        >= SHORTEST_MS;
    }

    /**
     * Returns the outages to report, given all outages in order of time. An outage that is long
     * enough to be reported is merged into the previous one if the gap between them is at most
     * {@link #LONGEST_BREAK_MS}. Afterwards, the outages that are too short are left out.
     */
    static List<Outage> listed(List<Outage> all) {
        Deque<Outage> joined = new ArrayDeque<>();
        for (Outage outage : all) {
            End end = joined.isEmpty() ? null : joined.getLast().end;
            // Merge two outages only if both lengths are known. Otherwise the merged outage would
            // have an unknown length, and the one known length would be lost.
            Long ms = outage.durationMs();
            if (end == null
                    || end.durationMs == null
                    || ms == null
                    || Math.abs(outage.timeMs - end.timeMs) > LONGEST_BREAK_MS
                    || !outage.isNotable()) {
                joined.add(outage);
            } else {
                long totalMs = end.durationMs + outage.timeMs - end.timeMs + ms;
                joined.add(joined.removeLast().merged(outage, totalMs, 1));
            }
        }
        return joined.stream().filter(Outage::isNotable).toList();
    }

    /**
     * Merges this outage with {@code next}, which continues it without a break. The result has the
     * start of this outage and the end of {@code next}. {@code totalMs} is the length of the
     * result, or null if that is unknown.
     */
    Outage followedBy(Outage next, @Nullable Long totalMs) {
        return merged(next, totalMs, 0);
    }

    private Outage merged(Outage next, @Nullable Long totalMs, int breaksBetween) {
        return new Outage(
                timeMs,
                term,
                began.isEmpty() ? next.began : began,
                Stream.of(prolonged, next.began, next.prolonged)
                        .flatMap(List::stream)
                        .toList(),
                next.end == null
                        ? null
                        : new End(next.end.timeMs, next.end.term, totalMs, next.end.by),
                breaks + breaksBetween + next.breaks);
    }
}
