package io.raftd.kv.apply;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.tree.PackedCell;

import java.util.List;

/**
 * Estimates how many keys a transaction visits, without running it. Of two branches, the more
 * expensive one counts. Work on a long value counts as several keys, as in a {@link WorkBudget}.
 */
final class TransactionCost {
    /** The keys that any transaction may visit, which takes about a second. */
    private static final long ALLOWANCE = 2_000_000;

    /** Beyond that, how often a transaction may visit each key of the store. */
    private static final int PASSES = 4;

    private final KeySpace keys;
    private final long limit;

    private TransactionCost(KeySpace keys, long limit) {
        this.keys = keys;
        this.limit = limit;
    }

    /**
     * Estimates a transaction. An excessive one must not be proposed: every replica would pay for
     * it, again at each restart, and all later writes would wait. An entry that is in the log is
     * always applied.
     */
    static QueryResult.Cost estimate(Transaction transaction, KeySpace keys) {
        long stored = keys.table().size() + keys.history().tombstones().tree().size();
        long limit = ALLOWANCE + PASSES * stored;
        long visits = new TransactionCost(keys, limit).add(0, transaction);
        // A search of the history's files has a limit of its own, and may use all of it.
        long oldest = oldestRead(transaction);
        boolean cold = oldest < keys.revision() && keys.history().isCold(oldest + 1);
        return new QueryResult.Cost(
                cold ? Math.max(visits, ALLOWANCE) : visits, visits > limit, keys.revision());
    }

    /** Returns the oldest revision that an operation names for a read, or Long.MAX_VALUE. */
    static long oldestRead(TransactionOp op) {
        if (op instanceof Transaction nested) {
            return Math.min(oldestRead(nested.then()), oldestRead(nested.otherwise()));
        }
        return op instanceof TransactionOp.Range range && range.revision() != 0
                ? range.revision()
                : Long.MAX_VALUE;
    }

    private static long oldestRead(List<TransactionOp> branch) {
        long oldest = Long.MAX_VALUE;
        for (TransactionOp op : branch) {
            oldest = Math.min(oldest, oldestRead(op));
        }
        return oldest;
    }

    /** Returns whether the estimate is above a limit. It stops adding as soon as it is. */
    static boolean exceeds(Transaction transaction, KeySpace keys, long limit) {
        return new TransactionCost(keys, limit).add(0, transaction) > limit;
    }

    /** Returns {@code before} plus the cost of an operation. */
    private long add(long before, TransactionOp op) {
        return switch (op) {
            case TransactionOp.Put put -> before + 1 + keptBytes(put) / WorkBudget.KEY;
            case TransactionOp.Delete delete -> before + 1 + count(delete.keys());
            case TransactionOp.Range range -> before + 1 + of(range);
            case Transaction transaction -> {
                long cost = before + 1;
                for (int i = 0; i < transaction.comparisons().size() && cost <= limit; i++) {
                    cost += of(transaction.comparisons().get(i));
                }
                yield Math.max(add(cost, transaction.then()), add(cost, transaction.otherwise()));
            }
        };
    }

    private long add(long before, List<TransactionOp> branch) {
        long cost = before;
        for (int i = 0; i < branch.size() && cost <= limit; i++) {
            cost = add(cost, branch.get(i));
        }
        return cost;
    }

    private long of(Comparison comparison) {
        return 1 + count(comparison.keys()) * (1 + comparison.value().length / WorkBudget.KEY);
    }

    /** A put that keeps the value hashes it again. */
    private long keptBytes(TransactionOp.Put put) {
        PackedCell kept = put.value() == null ? keys.table().tree().find(put.key()) : null;
        return kept == null ? 0 : kept.valueLength();
    }

    /** At an old revision, even a count may visit every key and every tombstone of the range. */
    private long of(TransactionOp.Range range) {
        if (range.revision() != 0) {
            return count(range.keys()) + keys.history().tombstones().tree().count(range.keys());
        }
        // All reads together stop at the size limit of a result, so each counts only up to the size
        // at which the transaction is applied in slices.
        long returned = range.detail() == TransactionOp.Detail.NONE
                ? 0
                : Math.min(count(range.keys()), KeySpace.SMALL_REVISION);
        return range.limit() == 0 ? returned : Math.min(returned, range.limit());
    }

    private long count(KeyRange range) {
        return range.isSingle() ? 0 : keys.table().tree().count(range);
    }
}
