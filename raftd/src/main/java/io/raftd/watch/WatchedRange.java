package io.raftd.watch;

import io.raftd.keys.KeyRange;
import java.util.LinkedHashSet;
import org.jspecify.annotations.Nullable;

/** A range of keys that is shared by all watches on exactly that range. */
final class WatchedRange {
    final KeyRange keys;

    /** The watches that have delivered everything, and wait for the next change. */
    final LinkedHashSet<Watch> idle = new LinkedHashSet<>();

    /** The number of watches on this range. */
    int watches;

    /** The last change in this range that a finished scan has found, or null. */
    @Nullable
    Position lastChange;

    WatchedRange(KeyRange keys) {
        this.keys = keys;
    }
}
