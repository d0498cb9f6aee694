package io.raftd.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result that a client received for a {@link Call}, as recorded for a linearizability check.
 */
public sealed interface CallResult {
    /** The result of a get. The value is null if the key is absent. */
    record Found(@Nullable String value) implements CallResult {}

    /** A successful put, delete or compare-and-set, and whether the key existed before. */
    record Written(boolean existed) implements CallResult {}

    /** A successful increment, with the new value. */
    record Sum(long value, boolean existed) implements CallResult {}

    /** A successful restore. */
    record Restored() implements CallResult {}

    /** A compare-and-set or an increment that failed and changed nothing. */
    record Failed() implements CallResult {}

    /** The sorted result of a scan, and whether more keys exist beyond its limit. */
    record Page(List<Pair> pairs, boolean more) implements CallResult {
        public Page {
            pairs = List.copyOf(pairs);
        }
    }

    /** A key and its value. */
    record Pair(String key, String value) {}
}
