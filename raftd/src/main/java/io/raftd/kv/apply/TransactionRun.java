package io.raftd.kv.apply;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Executed;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Delete;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Put;
import io.raftd.kv.command.TransactionOp.Range;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.command.TransactionResult.OpResult;
import io.raftd.kv.mvcc.KeyCount;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeysAt;
import io.raftd.kv.mvcc.LeaseTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes one {@link Transaction}. The result is a {@link TransactionResult} or {@link Declined}.
 * If this node cannot show an old revision that it reads, it takes effect all the same, and the
 * result is only its summary.
 *
 * <p>Execution takes two passes, so that a transaction is never applied in part. The first pass
 * changes nothing. It chooses the branch of the transaction and of each nested transaction, and
 * checks that the chosen operations can succeed. The second pass runs these operations and cannot
 * fail.
 *
 * <p>Both passes keep what is left to do on a stack of short steps, and can pause between any two.
 */
public final class TransactionRun implements ResumableTask<CommandResult> {
    /** All later writes wait while a transaction reads the history's files, so there is a limit. */
    private static final int MAX_FILE_READS = 64;

    private final KeySpace keys;
    private final ArrayDeque<Step> steps = new ArrayDeque<>(4);

    /**
     * For each transaction that will run, in the order of execution: the position of its first
     * failed comparison, or {@link Executed#NONE_FAILED}.
     */
    private final ArrayDeque<Integer> choices = new ArrayDeque<>(2);

    private @Nullable Declined badPut;
    private @Nullable Declined badRange;
    private long resultBytes;
    private long deleted;

    private WorkBudget budget = new WorkBudget(0);

    private int fileReads;

    /** Whether this node has given up a read at an old revision. */
    private boolean incomplete;

    private @Nullable CommandResult result;

    /** A short piece of work. It may push steps, which run before the older ones. */
    private interface Step {
        /** Returns how many bytes the step has processed. */
        long take();
    }

    public TransactionRun(KeySpace keys, Transaction transaction) {
        this.keys = keys;
        then(() -> {
            result = badPut == null ? badRange : badPut;
            if (result == null) {
                execute(
                        transaction,
                        executed -> result = incomplete ? executed.summary() : executed);
            }
        });
        plan(transaction, 0);
    }

    @Override
    public @Nullable CommandResult run(WorkBudget slice) {
        budget = slice;
        while (!steps.isEmpty()) {
            if (keys.mustPause(budget)) {
                return null;
            }
            budget.spend(WorkBudget.KEY + steps.pop().take());
        }
        return result;
    }

    /** Runs an action once all steps that are pushed after it have finished. */
    private void then(Runnable action) {
        steps.push(() -> {
            action.run();
            return 0;
        });
    }

    /** Runs an action, and the steps that it pushes, for each operation in turn. */
    private void forEach(Iterator<TransactionOp> operations, ToLongFunction<TransactionOp> action) {
        if (operations.hasNext()) {
            steps.push(() -> {
                TransactionOp op = operations.next();
                forEach(operations, action);
                return action.applyAsLong(op);
            });
        }
    }

    /** Evaluates the comparisons from position {@code next} on, and checks the chosen branch. */
    private void plan(Transaction transaction, int next) {
        if (next == transaction.comparisons().size()) {
            choose(transaction, Executed.NONE_FAILED);
            return;
        }
        Comparison comparison = transaction.comparisons().get(next);
        KeyCursor cursor = keys.at(0).cursor(comparison.keys());
        compare(comparison, cursor, comparison.holdsWithoutKeys(), holds -> {
            if (holds) {
                plan(transaction, next + 1);
            } else {
                choose(transaction, next);
            }
        });
    }

    /** Checks the cursor's remaining keys. If there are none, the outcome is {@code holds}. */
    private void compare(
            Comparison comparison, KeyCursor cursor, boolean holds, Consumer<Boolean> outcome) {
        steps.push(() -> {
            if (!cursor.advance()) {
                outcome.accept(holds);
            } else if (comparison.holdsFor(cursor.item(comparison.neededBytes()))) {
                compare(comparison, cursor, true, outcome);
            } else {
                outcome.accept(false);
            }
            return comparison.value().length;
        });
    }

    private void choose(Transaction transaction, int failed) {
        choices.add(failed);
        forEach(branch(transaction, failed).iterator(), op -> {
            switch (op) {
                case Transaction nested -> plan(nested, 0);
                case Put put when badPut == null -> badPut = check(put);
                case Range range
                when badRange == null ->
                    badRange = keys.check(range.revision(), keys.oldestRevision());
                case Put _, Range _, Delete _ -> {}
            }
            return 0;
        });
    }

    private static List<TransactionOp> branch(Transaction transaction, int failed) {
        return failed == Executed.NONE_FAILED ? transaction.then() : transaction.otherwise();
    }

    private @Nullable Declined check(Put put) {
        if (keepsSomething(put) && keys.get(put.key(), 0) == null) {
            return new Declined(Cause.KEY_NOT_FOUND, keys.revision());
        }
        return put.expiry() == Expiry.LEASE && keys.leases().get(put.operand()) == null
                ? new Declined(Cause.LEASE_NOT_FOUND, keys.revision())
                : null;
    }

    private static boolean keepsSomething(Put put) {
        return put.value() == null || put.expiry() == Expiry.KEEP;
    }

    private void execute(Transaction transaction, Consumer<TransactionResult> done) {
        int failed = choices.remove();
        long deletedBefore = deleted;
        List<TransactionOp> branch = branch(transaction, failed);
        List<OpResult> results = new ArrayList<>(branch.size());
        then(() -> done.accept(new TransactionResult(
                new Executed(keys.revision(), failed, deleted - deletedBefore), results)));
        forEach(branch.iterator(), op -> {
            switch (op) {
                case Put put -> {
                    return put(put, results);
                }
                case Delete delete -> delete(delete, results);
                case Range range -> read(range, results);
                case Transaction inner ->
                    execute(
                            inner,
                            nested -> results.add(
                                    new OpResult(keys.revision(), List.of(), 0, false, nested)));
            }
            return 0;
        });
    }

    /** Writes a key, and returns the size of its value. */
    private long put(Put put, List<OpResult> results) {
        Item old = put.previous() || keepsSomething(put) ? keys.get(put.key()) : null;
        budget.spendCopying(old == null ? 0 : old.bytes());
        long lease = switch (put.expiry()) {
            case NEVER -> 0;
            case LEASE -> put.operand();
            case KEEP -> requireNonNull(old).lease();
            case TTL -> keys.unusedLeaseId();
        };
        if (put.expiry() == Expiry.TTL) {
            keys.leases().start(lease, put.operand(), true, LeaseTable.NO_OWNER);
        }
        byte[] value = put.value() == null ? requireNonNull(old).value() : put.value();
        long before = keys.table().size();
        keys.put(put.key(), value, lease);
        Collected replaced = new Collected(put.previous() ? Detail.FULL : Detail.NONE, 0);
        if (old != null) {
            replaced.offer(_ -> old);
        }
        results.add(replaced.result(keys.table().size() == before ? 1 : 0));
        return value.length;
    }

    private void delete(Delete delete, List<OpResult> results) {
        Collected removed = new Collected(delete.previous() ? Detail.FULL : Detail.NONE, 0);
        long before = deleted;
        then(() -> results.add(removed.result(deleted - before)));
        deleteFirst(delete.keys(), removed);
    }

    private void deleteFirst(KeyRange range, Collected removed) {
        steps.push(() -> {
            KeyCursor cursor = keys.at(0).cursor(range);
            if (!cursor.advance()) {
                return 0;
            }
            byte[] key = cursor.key();
            removed.offer(cursor::item);
            keys.deleteExisting(key);
            deleted++;
            if (!range.isSingle()) {
                deleteFirst(range, removed);
            }
            return key.length;
        });
    }

    private void read(Range range, List<OpResult> results) {
        if (range.revision() != 0 && range.revision() < keys.visible().oldestViewable()) {
            incomplete = true;
            return;
        }
        KeysAt source = range.revision() == 0 ? keys.at(0) : keys.visible().at(range.revision());
        Collected found = new Collected(range.detail(), range.limit());
        KeyCount total = range.count() ? source.count(range.keys()) : null;
        then(() -> {
            fileReads += source.fileReads();
            results.add(found.result(total == null ? found.offered : total.value()));
        });
        if (total != null) {
            count(source, total);
        }
        collect(source, source.cursor(range.keys()), found);
    }

    private boolean canRead(KeysAt source) {
        incomplete |= source.isLost() || fileReads + source.fileReads() > MAX_FILE_READS;
        return !incomplete;
    }

    private void count(KeysAt source, KeyCount total) {
        then(() -> {
            if (canRead(source) && total.advance(budget)) {
                count(source, total);
            }
        });
    }

    private void collect(KeysAt source, KeyCursor cursor, Collected found) {
        then(() -> {
            boolean atKey = canRead(source) && (!cursor.isResolved() || cursor.advance());
            if (atKey
                    && (!cursor.resolve(budget) || !cursor.exists() || found.offer(cursor::item))) {
                collect(source, cursor, found);
            }
        });
    }

    /** The items that one operation returns: as many as the limits allow. */
    private final class Collected {
        private final Detail detail;
        private final long limit;
        private final List<Item> kept = new ArrayList<>();
        private long offered;
        private boolean more;

        Collected(Detail detail, long limit) {
            this.detail = detail;
            this.limit = limit == 0 ? Long.MAX_VALUE : limit;
        }

        /** Returns whether the item was kept. */
        boolean offer(IntFunction<Item> item) {
            offered++;
            if (detail == Detail.NONE) {
                return false;
            }
            more = kept.size() >= limit || resultBytes >= TransactionResult.MAX_BYTES;
            if (!more) {
                Item shown = item.apply(detail == Detail.KEYS ? 0 : Integer.MAX_VALUE);
                budget.spendCopying(shown.bytes());
                kept.add(shown);
                resultBytes += shown.bytes();
            }
            return !more;
        }

        OpResult result(long count) {
            return new OpResult(keys.revision(), kept, count, more, null);
        }
    }
}
