package io.raftd.kv.history;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;

import org.jspecify.annotations.Nullable;

/**
 * Remembers recently deleted keys, so that a read at an older revision can still find the key and
 * its value.
 *
 * <p>When memory is short, tombstones are <i>forgotten</i> while the history still has their
 * deletions. Reads at the revisions before those deletions then fail, but watches are not affected,
 * because they need no tombstones. Forgetting usually just raises {@link #since}, the revision up
 * to which tombstones no longer count. {@link #sweep} frees their memory later, a little at a time.
 */
public final class Tombstones {
    private static final byte[] NOTHING = {};

    /**
     * How many tombstones {@link #sweep} examines for each forgotten one. They are ordered by key
     * and not by age, so it has to search.
     */
    private static final int SWEEP_RATE = 4;

    private KeyTree tree = new KeyTree();
    private long bytes;
    private long since;
    private long newest;

    /** The last key that {@link #sweep} has examined. It continues after that key. */
    private byte[] swept = NOTHING;

    /** How many more tombstones {@link #sweep} has to examine. */
    private long toSweep;

    /**
     * Returns a read-only copy in O(1). Release it with {@link KeyTree#unpin} on its {@link #tree}.
     */
    public Tombstones pin() {
        Tombstones copy = new Tombstones();
        copy.tree = tree.pin();
        copy.since = since;
        copy.bytes = bytes;
        return copy;
    }

    /**
     * Returns the tombstones as a tree of keys. In their cells, the create revision is that of the
     * deletion, and the version is the revision at which the key had been created, or 0.
     */
    public KeyTree tree() {
        return tree;
    }

    /**
     * Returns the revision up to which tombstones may have been forgotten. Every key that was
     * deleted after it, and not created again, has a tombstone.
     */
    public long since() {
        return since;
    }

    public long bytes() {
        return bytes;
    }

    /**
     * Adds a tombstone without recording when the deleted key had been created. The key must not
     * have a tombstone yet.
     */
    void add(byte[] key, long revision, long position) {
        add(key, null, revision, position);
    }

    /**
     * Adds a tombstone for a key that was deleted at {@code revision}, unless the tombstones of
     * that revision are forgotten already. The key must not have a tombstone yet.
     *
     * @param deleted the key's last value and metadata, or null if they are unknown
     */
    void add(byte[] key, @Nullable Cell deleted, long revision, long position) {
        if (revision > since) {
            long createdAt = deleted == null ? 0 : deleted.createRevision();
            tree.put(key, Cell.tombstone(createdAt, revision, position));
            bytes += Pair.bytes(key, NOTHING);
            newest = Math.max(newest, revision);
        }
    }

    /**
     * Removes a key's tombstone, and returns the position of the deletion. Returns
     * {@link Cell#NOWHERE} if the key has no tombstone.
     */
    long take(byte[] key) {
        PackedCell tombstone = tree.find(key);
        if (tombstone == null) {
            return Cell.NOWHERE;
        }
        long position = tombstone.position();
        tree.remove(key);
        bytes -= Pair.bytes(key, NOTHING);
        return position;
    }

    /**
     * Forgets the tombstones of all deletions up to and including a revision. If that leaves none,
     * their memory is freed at once, and otherwise by {@link #sweep}.
     *
     * @param count an upper bound for the number of tombstones that this call forgets. The sweep
     *     will examine {@link #SWEEP_RATE} times as many.
     */
    void forgetThrough(long revision, long count) {
        since = Math.max(since, revision);
        if (newest <= since && bytes > 0) {
            tree.discard(bytes);
            tree = new KeyTree();
            bytes = 0;
        }
        toSweep = Math.min(tree.size(), toSweep + SWEEP_RATE * count);
    }

    /** Frees the memory of forgotten tombstones. Returns false if the budget has run out first. */
    boolean sweep(WorkBudget budget) {
        while (toSweep > 0 && bytes > 0) {
            if (budget.isUsedUp()) {
                return false;
            }
            TreeCursor next = tree.cursor(KeyRange.prefix(NOTHING).after(swept), Long.MIN_VALUE);
            swept = next.isValid() ? next.key() : NOTHING;
            budget.spend(WorkBudget.KEY + swept.length);
            if (next.isValid()) {
                toSweep--;
                if (next.cell().createRevision() <= since) {
                    take(swept);
                }
            }
        }
        return true;
    }
}
