package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;

import org.jspecify.annotations.Nullable;

/**
 * Points from each recently deleted key to its deletion, so that a read at an old revision finds
 * the key. When memory is short they are forgotten early, which ends such reads but no watch.
 */
public final class Tombstones {
    private static final byte[] NOTHING = {};

    /** How many tombstones a sweep looks at for each one that has become obsolete. */
    private static final int SWEEP_RATE = 4;

    private KeyTree tree = new KeyTree();
    private long bytes;
    private long since;
    private long newest;

    /** Where the sweep goes on, and how many tombstones it still has to look at. */
    private byte[] swept = NOTHING;

    private long toSweep;

    /** Returns a read-only copy, whose tree must be unpinned. */
    public Tombstones pin() {
        Tombstones copy = new Tombstones();
        copy.tree = tree.pin();
        copy.since = since;
        copy.bytes = bytes;
        return copy;
    }

    /** Returns the keys. A tombstone's create revision is the revision of the deletion. */
    public KeyTree tree() {
        return tree;
    }

    /** Returns the revision after which no tombstone has been dropped. */
    public long since() {
        return since;
    }

    public long bytes() {
        return bytes;
    }

    /** Adds a tombstone for a key that has none, and whose creation is unknown. */
    void add(byte[] key, long revision, long position) {
        add(key, null, revision, position);
    }

    /** Adds a tombstone for a key that has none, and whose last cell was {@code deleted}. */
    void add(byte[] key, @Nullable Cell deleted, long revision, long position) {
        if (revision > since) {
            long createdAt = deleted == null ? 0 : deleted.createRevision();
            tree.put(key, Cell.tombstone(createdAt, revision, position));
            bytes += Pair.bytes(key, NOTHING);
            newest = Math.max(newest, revision);
        }
    }

    /** Removes a key's tombstone, and returns its position or {@link Cell#NOWHERE}. */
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
     * Marks the tombstones up to a revision as obsolete, for {@link #sweep} to free.
     *
     * @param count the most that this can affect, which sets how far the sweep goes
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

    /** Frees the memory of forgotten tombstones. Returns false if the quota ran out first. */
    boolean sweep(Quota quota) {
        while (toSweep > 0 && bytes > 0) {
            if (quota.isUsedUp()) {
                return false;
            }
            TreeCursor next = tree.cursor(KeyRange.prefix(NOTHING).after(swept), Long.MIN_VALUE);
            swept = next.isValid() ? next.key() : NOTHING;
            quota.spend(Quota.KEY + swept.length);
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
