package io.raftd.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client was told of its call. */
public sealed interface CallResult {
    /** A get's value, null when there is no such key. */
    record Found(@Nullable String value) implements CallResult {}

    /** A put, delete or compare-and-set was done; whether the key was there before. */
    record Written(boolean existed) implements CallResult {}

    /** An increment was done, and led to this number. */
    record Sum(long value, boolean existed) implements CallResult {}

    /** A restore was done. */
    record Restored() implements CallResult {}

    /** The key was not as expected, or no number; nothing was changed. */
    record Failed() implements CallResult {}

    /** A scan's keys in order, and whether there were more than it wanted. */
    record Page(List<Pair> pairs, boolean more) implements CallResult {
        public Page {
            pairs = List.copyOf(pairs);
        }
    }

    /** A key and its value. */
    record Pair(String key, String value) {}
}
