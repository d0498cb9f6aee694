package io.raftctl.events.timeline;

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
 * A time in which nothing could commit, with or without a leader.
 *
 * @param timeMs when it began. If the length is unknown, it may have begun later.
 * @param term the term in which it began
 * @param began what took the leader or the quorum, or empty if unknown
 * @param prolonged the other faults during the outage, including older ones
 * @param end null if no journal records an end
 */
public record Outage(
        long timeMs,
        long term,
        List<OutageFactor> began,
        List<OutageFactor> prolonged,
        @Nullable End end) {
    /** Anything shorter is an ordinary change of leader, or a slow write. */
    static final long SHORTEST_MS = 3000;

    /** An outage that begins within this time after another continues it. */
    private static final long RESPITE_MS = 1000;

    /**
     * The end of an outage.
     *
     * @param durationMs the length of the outage, or null if unknown
     * @param by the faults that ended, and the election if there was one
     */
    public record End(long timeMs, long term, @Nullable Long durationMs, List<OutageFactor> by) {}

    public Outage {
        List<OutageFactor> first = began;
        prolonged = prolonged.stream()
                .distinct()
                .filter(factor -> !first.contains(factor))
                .toList();
    }

    public @Nullable Long durationMs() {
        return end == null ? null : end.durationMs;
    }

    /** Returns whether it began in this term, ended in it, or lasted through it. */
    public boolean touches(long other) {
        return term <= other && (end == null || other <= end.term);
    }

    /** Returns the story as lines of text by their labels. */
    public Map<String, String> story() {
        Long ms = durationMs();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("no commits for", ms == null ? "unknown" : Phrases.duration(ms));
        lines.put("began", words(began, OutageFactor::fault));
        if (!prolonged.isEmpty()) {
            lines.put("prolonged", words(prolonged, OutageFactor::fault));
        }
        lines.put(
                "ended",
                end == null ? "no end is recorded" : words(end.by, OutageFactor::recovery));
        return lines;
    }

    private static String words(List<OutageFactor> factors, Function<OutageFactor, String> text) {
        return factors.isEmpty()
                ? "unknown"
                : factors.stream().map(text).distinct().collect(Collectors.joining("; "));
    }

    /** Returns whether it lasted long enough to be listed, or may have. */
    boolean isNotable() {
        return end == null
                || Objects.requireNonNullElse(end.durationMs, Math.abs(end.timeMs - timeMs))
                        >= SHORTEST_MS;
    }

    /** Joins the outages that continue one another, and returns the notable ones. */
    static List<Outage> listed(List<Outage> all) {
        Deque<Outage> joined = new ArrayDeque<>();
        for (Outage outage : all) {
            End end = joined.isEmpty() ? null : joined.getLast().end;
            // An outage of unknown length stays apart, so that the other keeps its length.
            Long ms = outage.durationMs();
            if (end == null
                    || end.durationMs == null
                    || ms == null
                    || Math.abs(outage.timeMs - end.timeMs) > RESPITE_MS
                    || !outage.isNotable()) {
                joined.add(outage);
            } else {
                long totalMs = end.durationMs + outage.timeMs - end.timeMs + ms;
                joined.add(joined.removeLast().followedBy(outage, totalMs));
            }
        }
        return joined.stream().filter(Outage::isNotable).toList();
    }

    /** Returns this outage and its continuation as one, which lasted {@code totalMs}. */
    Outage followedBy(Outage next, @Nullable Long totalMs) {
        return new Outage(
                timeMs,
                term,
                began.isEmpty() ? next.began : began,
                Stream.of(prolonged, next.began, next.prolonged)
                        .flatMap(List::stream)
                        .toList(),
                next.end == null
                        ? null
                        : new End(next.end.timeMs, next.end.term, totalMs, next.end.by));
    }
}
