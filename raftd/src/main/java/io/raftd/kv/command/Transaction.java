package io.raftd.kv.command;

import io.raftd.keys.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs several operations on the key-value store atomically. If all comparisons
 * hold, the operations in {@code then} run. If any comparison fails, the operations in
 * {@code otherwise} run. These two lists are the transaction's branches.
 *
 * <p>A server must check {@link #exceeds} and {@link #duplicateKey} before it proposes a
 * transaction for the log.
 */
public record Transaction(
        List<Comparison> comparisons, List<TransactionOp> then, List<TransactionOp> otherwise)
        implements MvccCommand, TransactionOp {
    /**
     * The default limit for each of the three lists. For a nested transaction, the limit is its
     * parent's limit minus the length of the parent's longest list.
     */
    public static final int MAX_OPERATIONS = 128;

    /** Returns whether both branches only read keys. */
    public boolean isReadOnly() {
        return isReadOnly(then) && isReadOnly(otherwise);
    }

    private static boolean isReadOnly(List<TransactionOp> branch) {
        for (TransactionOp op : branch) {
            if (!(op instanceof TransactionOp.Range
                    || op instanceof Transaction nested && nested.isReadOnly())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a list is too long for this limit. See {@link #MAX_OPERATIONS}. */
    public boolean exceeds(int limit) {
        int left = limit - Math.max(comparisons.size(), Math.max(then.size(), otherwise.size()));
        return left < 0 || anyExceeds(then, left) || anyExceeds(otherwise, left);
    }

    private static boolean anyExceeds(List<TransactionOp> branch, int limit) {
        for (TransactionOp op : branch) {
            if (op instanceof Transaction nested && nested.exceeds(limit)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Looks for conflicting writes. Two puts conflict if they write the same key, and a put
     * conflicts with a delete that covers its key. Returns the key of one such conflict, or null if
     * there is no conflict.
     */
    public byte @Nullable [] duplicateKey() {
        boolean trivial = otherwise.isEmpty()
                && then.size() == 1
                && !(then.getFirst() instanceof Transaction);
        return trivial ? null : Writes.of(this).duplicate;
    }

    /** Collects the keys that a group of operations may put or delete. */
    private static final class Writes {
        private final TreeSet<byte[]> puts = new TreeSet<>(Arrays::compareUnsigned);
        private final List<KeyRange> deletes = new ArrayList<>();
        private byte @Nullable [] duplicate;

        static Writes of(TransactionOp op) {
            Writes writes = new Writes();
            switch (op) {
                case TransactionOp.Put put -> writes.puts.add(put.key());
                case TransactionOp.Delete delete -> writes.deletes.add(delete.keys());
                case TransactionOp.Range _ -> {}
                case Transaction nested -> {
                    // Only one of the two branches runs, so they cannot conflict with each other.
                    writes.add(of(nested.then));
                    writes.add(of(nested.otherwise));
                }
            }
            return writes;
        }

        static Writes of(List<TransactionOp> branch) {
            Writes all = new Writes();
            for (TransactionOp op : branch) {
                Writes next = of(op);
                next.puts.forEach(key -> all.findPutIn(KeyRange.of(key)));
                next.deletes.forEach(all::findPutIn);
                all.deletes.forEach(next::findPutIn);
                all.add(next);
            }
            return all;
        }

        private void findPutIn(KeyRange range) {
            byte[] first = puts.ceiling(range.key());
            if (first != null && range.contains(first)) {
                duplicate = first;
            }
        }

        private void add(Writes other) {
            puts.addAll(other.puts);
            deletes.addAll(other.deletes);
            duplicate = duplicate == null ? other.duplicate : duplicate;
        }
    }
}
