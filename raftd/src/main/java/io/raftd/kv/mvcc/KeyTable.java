package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A set of keys with their cells, and running totals that would take too long to add up. */
public final class KeyTable {
    private static final byte[] LOCKS = LockKeys.PREFIX.getBytes(StandardCharsets.US_ASCII);

    private final KeyTree tree;
    private long digest;
    private long bytes;
    private long locks;
    private long lockKeys;

    public KeyTable() {
        tree = new KeyTree();
    }

    private KeyTable(KeyTable original, KeyTree tree) {
        this.tree = tree;
        digest = original.digest;
        bytes = original.bytes;
        locks = original.locks;
        lockKeys = original.lockKeys;
    }

    /** See {@link KeyTree#pin}. */
    public KeyTable pin() {
        return new KeyTable(this, tree.pin());
    }

    /** Returns the keys, for reading only. */
    public KeyTree tree() {
        return tree;
    }

    public long size() {
        return tree.size();
    }

    /** Returns the sum of the hashes of the cells. */
    long digest() {
        return digest;
    }

    /** Returns the estimated heap size. See {@link Pair#bytes()}. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of locks that have a holder. */
    public long locks() {
        return locks;
    }

    public long lockWaiters() {
        return lockKeys - locks;
    }

    public void put(byte[] key, Cell cell) {
        update(key, _ -> cell);
    }

    /** See {@link KeyTree#append}. */
    public void append(byte[] key, Cell cell) {
        tree.append(key, cell);
        account(key, cell, 1);
        countLock(key, 1);
    }

    void update(byte[] key, KeyTree.Update update) {
        long before = tree.size();
        tree.update(key, old -> {
            Cell cell = update.apply(old);
            account(key, old, -1);
            account(key, cell, 1);
            return cell;
        });
        if (tree.size() != before) {
            countLock(key, tree.size() - before);
        }
    }

    /** Adds a cell to the totals if {@code sign} is 1, and subtracts it if {@code sign} is -1. */
    public void account(byte[] key, @Nullable Cell cell, int sign) {
        if (cell != null) {
            digest += sign * cell.hash();
            bytes += sign * Pair.bytes(key, cell.value().length());
        }
    }

    /** Counts a key that was just created (1) or deleted (-1), if it is in a lock's queue. */
    private void countLock(byte[] key, long change) {
        if (Arrays.mismatch(key, LOCKS) != LOCKS.length) {
            return;
        }
        for (int i = LOCKS.length; i < key.length; i++) {
            if (key[i] == '/') {
                long queued = tree.count(KeyRange.prefix(Arrays.copyOf(key, i + 1)));
                locks += Long.signum(queued) - Long.signum(queued - change);
                lockKeys += change;
                return;
            }
        }
    }
}
