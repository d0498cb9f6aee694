package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.kv.history.OldValues;
import io.raftd.kv.tree.KeyTree;

import org.jspecify.annotations.Nullable;

/**
 * The keys as they were at one revision. It is valid as long as its trees do not change.
 *
 * @param base the store's revision before the last restore
 * @param past null for the newest revision
 */
public record KeysAt(
        long revision, KeyTree tree, long base, @Nullable Past past) {
    /** What is needed to undo the changes after the revision. */
    public record Past(KeyTree tombstones, OldValues values) {}

    public KeyCursor cursor(KeyRange range) {
        return new KeyCursor(this, range, Long.MIN_VALUE);
    }

    public KeyCount count(KeyRange range) {
        return new KeyCount(
                tree.count(range),
                past == null ? null : new KeyCursor(this, range, revision - base));
    }

    /** Returns whether the history has lost changes that the cursors may need. */
    public boolean isLost() {
        return past != null && past.values.isLost();
    }

    /** Returns how often the cursors have read from the history's files. */
    public int fileReads() {
        return past == null ? 0 : past.values.fileReads();
    }
}
