package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.CommandResult.Executed;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Delete;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Put;
import io.raftd.kv.command.TransactionOp.Range;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.command.TransactionResult.OpResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes one {@link Transaction} on the key-value store. A transaction has two branches (lists of
 * operations), and its comparisons decide which branch runs.
 *
 * <p>Execution takes two passes, so that a transaction is never applied in part. The first pass
 * changes nothing. It chooses the branch of the transaction and of each nested transaction, and
 * checks that the chosen operations can succeed. The second pass runs these operations and cannot
 * fail.
 */
final class TransactionRun {
    private static final byte[] NO_VALUE = {};

    private final Items items;

    /**
     * The choices of the first pass, in the order of execution. There is one element for the
     * transaction and one for each nested transaction that will run. An element is the position of
     * the first failed comparison, or {@link Executed#NONE_FAILED}.
     */
    private final ArrayDeque<Integer> choices = new ArrayDeque<>(2);

    private @Nullable Declined badPut;
    private @Nullable Declined badRange;
    private long resultBytes;
    private long deleted;

    TransactionRun(Items items) {
        this.items = items;
    }

    /** Returns a {@link TransactionResult} or {@link Declined}. */
    QueryResult run(Transaction transaction) {
        plan(transaction);
        Declined declined = badPut == null ? badRange : badPut;
        return declined == null ? execute(transaction) : declined;
    }

    private void plan(Transaction transaction) {
        int failed = firstFailed(transaction.comparisons());
        choices.add(failed);
        for (TransactionOp op : branch(transaction, failed)) {
            if (op instanceof Transaction nested) {
                plan(nested);
            } else if (op instanceof Put put && badPut == null) {
                badPut = check(put);
            } else if (op instanceof Range range && badRange == null) {
                badRange = check(range);
            }
        }
    }

    private static List<TransactionOp> branch(Transaction transaction, int failed) {
        return failed == Executed.NONE_FAILED ? transaction.then() : transaction.otherwise();
    }

    private int firstFailed(List<Comparison> comparisons) {
        for (int i = 0; i < comparisons.size(); i++) {
            if (!holds(comparisons.get(i))) {
                return i;
            }
        }
        return Executed.NONE_FAILED;
    }

    private boolean holds(Comparison comparison) {
        boolean[] holds = {comparison.holdsWithoutKeys()};
        RangeReader.read(items, comparison.keys(), 0, item -> {
            holds[0] = comparison.holdsFor(item);
            return holds[0];
        });
        return holds[0];
    }

    private @Nullable Declined check(Put put) {
        if ((put.value() == null || put.expiry() == Expiry.KEEP) && items.item(put.key()) == null) {
            return new Declined(Cause.KEY_NOT_FOUND, items.revision());
        }
        return put.expiry() == Expiry.LEASE && items.leases().get(put.operand()) == null
                ? new Declined(Cause.LEASE_NOT_FOUND, items.revision())
                : null;
    }

    private @Nullable Declined check(Range range) {
        if (range.revision() > items.revision()) {
            return new Declined(Cause.FUTURE_REVISION, items.revision());
        }
        long oldest = Math.min(items.oldestRevision(), items.revision());
        return range.revision() != 0 && range.revision() < oldest
                ? new Declined(Cause.COMPACTED, oldest)
                : null;
    }

    private TransactionResult execute(Transaction transaction) {
        int failed = choices.remove();
        long deletedBefore = deleted;
        List<TransactionOp> branch = branch(transaction, failed);
        List<OpResult> results = new ArrayList<>(branch.size());
        for (TransactionOp op : branch) {
            if (op instanceof Put put) {
                results.add(put(put));
            } else if (op instanceof Delete delete) {
                results.add(delete(delete));
            } else if (op instanceof Range range) {
                results.add(range(range));
            } else {
                TransactionResult nested = execute((Transaction) op);
                results.add(new OpResult(items.revision(), List.of(), 0, false, nested));
            }
        }
        return new TransactionResult(
                new Executed(items.revision(), failed, deleted - deletedBefore), results);
    }

    private OpResult put(Put put) {
        Item old = items.item(put.key());
        long lease = switch (put.expiry()) {
            case NEVER -> 0;
            case LEASE -> put.operand();
            case KEEP -> requireNonNull(old).lease();
            case TTL -> items.unusedLeaseId();
        };
        if (put.expiry() == Expiry.TTL) {
            items.leases().start(lease, put.operand(), true);
        }
        items.store(
                put.key(), put.value() == null ? requireNonNull(old).value() : put.value(), lease);
        Collected replaced = new Collected(put.previous() ? Detail.FULL : Detail.NONE, 0);
        if (old != null) {
            replaced.add(old);
        }
        return replaced.result();
    }

    private OpResult delete(Delete delete) {
        Collected removed = new Collected(delete.previous() ? Detail.FULL : Detail.NONE, 0);
        List<byte[]> keys = new ArrayList<>();
        RangeReader.read(items, delete.keys(), 0, item -> {
            removed.add(item);
            return keys.add(item.key());
        });
        keys.forEach(items::remove);
        deleted += keys.size();
        return removed.result();
    }

    private OpResult range(Range range) {
        Collected found = new Collected(range.detail(), range.limit());
        RangeReader.read(
                items, range.keys(), range.revision(), item -> found.add(item) || range.count());
        return found.result();
    }

    /** Counts the items of one operation, and keeps as many as the limits allow. */
    private final class Collected {
        private final Detail detail;
        private final long limit;
        private final List<Item> kept = new ArrayList<>();
        private long count;
        private boolean more;

        Collected(Detail detail, long limit) {
            this.detail = detail;
            this.limit = limit == 0 ? Long.MAX_VALUE : limit;
        }

        /** Returns whether the item was kept. */
        boolean add(Item item) {
            count++;
            if (detail == Detail.NONE) {
                return false;
            }
            more = kept.size() >= limit || resultBytes >= TransactionResult.MAX_BYTES;
            if (!more) {
                Item shown = detail == Detail.KEYS ? item.withValue(NO_VALUE) : item;
                kept.add(shown);
                resultBytes += shown.bytes();
            }
            return !more;
        }

        OpResult result() {
            return new OpResult(items.revision(), kept, count, more, null);
        }
    }
}
