package io.raftd.node;

import static java.lang.Long.numberOfTrailingZeros;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Chooses a checkpoint that busy nodes share even if they are scraped a minute apart: of the last
 * ten minutes, the one whose index is divisible by the highest power of two.
 */
final class Checkpoints {
    private static final long WINDOW_MS = 600_000;

    /** From old to new, each with a lower power of two than the one before. */
    private final ArrayDeque<Checkpoint> candidates = new ArrayDeque<>();

    void add(Checkpoint next) {
        candidates.removeIf(old -> old.timeMs() < next.timeMs() - WINDOW_MS
                || numberOfTrailingZeros(old.index()) <= numberOfTrailingZeros(next.index()));
        candidates.add(next);
    }

    Checkpoint chosen() {
        return candidates.isEmpty() ? Checkpoint.NONE : candidates.getFirst();
    }

    /** Returns the chosen checkpoint, followed by those that may be chosen later. */
    List<Checkpoint> candidates() {
        return List.copyOf(candidates);
    }

    void clear() {
        candidates.clear();
    }
}
