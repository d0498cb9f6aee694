package io.raftd.kv.mvcc;

import io.raftd.work.Quota;

import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of a range at one revision. The count at the newest revision is known at once.
 * For an old revision it is corrected, in short steps, for the keys created or deleted since.
 */
public final class KeyCount {
    private final @Nullable KeyCursor changed;
    private long value;

    /** {@code changed} must visit at least the keys that were created or deleted since. */
    KeyCount(long newest, @Nullable KeyCursor changed) {
        this.value = newest;
        this.changed = changed;
    }

    /** Takes one step, as a cursor does. Returns false once {@link #value} is final. */
    public boolean advance(Quota quota) {
        if (changed == null || changed.isResolved() && !changed.advance()) {
            return false;
        }
        if (changed.resolve(quota)) {
            value += (changed.exists() ? 1 : 0) - (changed.existsNow() ? 1 : 0);
        }
        return true;
    }

    public long value() {
        return value;
    }
}
