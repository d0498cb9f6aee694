package io.raftctl.cluster.view;

import io.raftctl.cluster.timeline.CollectedEvents;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What is known of the time before a poll.
 *
 * @param polls the earlier polls, oldest first. At most one is as old as {@link #SPAN}.
 */
public record Past(List<Earlier> polls, CollectedEvents journals) {
    /** How far apart two polls must be to tell a lasting condition from a momentary one. */
    public static final Duration SPAN = Duration.ofSeconds(1);

    static final Past UNKNOWN =
            new Past(List.of(), new CollectedEvents(List.of(), List.of(), Map.of()));

    /** An earlier poll, without a past of its own. */
    public record Earlier(ClusterView view, long ageMs) {
        public boolean isOldEnough() {
            return ageMs >= SPAN.toMillis();
        }
    }

    /** Returns a copy whose polls are {@code previous} and those before it. */
    Past after(ClusterView previous, long elapsedMs) {
        List<Earlier> all = new ArrayList<>(previous.past().polls);
        all.add(new Earlier(previous.with(UNKNOWN), 0));
        all.replaceAll(poll -> new Earlier(poll.view, poll.ageMs + elapsedMs));
        while (all.size() > 1 && all.get(1).isOldEnough()) {
            all.removeFirst();
        }
        return new Past(List.copyOf(all), journals);
    }
}
