package io.raftd.read;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Works out the outcome of a read-only transaction, a slice at a time: which branch it takes, and
 * which branches its nested transactions take.
 */
public final class Comparisons {
    private final Reader reader;
    private final long revision;
    private final TxnResult.Builder outcome = TxnResult.newBuilder();
    private final ArrayDeque<Undecided> undecided = new ArrayDeque<>(2);

    /** The keys of the comparison under way, or null between two comparisons. */
    private @Nullable Walk<KeyCursor> keys;

    private int position;
    private boolean holds;

    private record Undecided(Transaction transaction, TxnResult.Builder outcome) {}

    /** Begins on the store's newest revision. */
    public Comparisons(Reader reader, Transaction transaction) {
        this.reader = reader;
        revision = reader.revision();
        reader.view(revision);
        undecided.add(new Undecided(transaction, outcome));
    }

    /** Continues until the budget is used up. Returns whether the outcome is known. */
    public boolean advance(WorkBudget budget) {
        while (!undecided.isEmpty() && !budget.isUsedUp()) {
            List<Comparison> comparisons = undecided.element().transaction.comparisons();
            if (position == comparisons.size()) {
                decide(true, budget);
            } else {
                compare(comparisons.get(position), budget);
            }
        }
        return undecided.isEmpty();
    }

    private void compare(Comparison comparison, WorkBudget budget) {
        if (keys == null) {
            keys = KeySource.at(reader, revision, comparison.keys()).keys();
            holds = comparison.holdsWithoutKeys();
        }
        KeyCursor key = keys.next(budget);
        if (key != null) {
            budget.spend(key.valueLength());
            holds = comparison.holdsFor(key.item(comparison.neededBytes()));
        }
        if (keys.isDone() || key != null && !holds) {
            keys = null;
            if (holds) {
                position++;
            } else {
                decide(false, budget);
            }
        }
    }

    private void decide(boolean succeeded, WorkBudget budget) {
        Undecided decided = undecided.remove();
        decided.outcome.setRevision(revision);
        if (!succeeded) {
            decided.outcome.setFailedCompare(position);
        }
        position = 0;
        for (TransactionOp op :
                succeeded ? decided.transaction.then() : decided.transaction.otherwise()) {
            budget.spend(WorkBudget.KEY);
            TxnResult.OpResult.Builder result =
                    decided.outcome.addResultsBuilder().setRevision(revision);
            if (op instanceof Transaction nested) {
                undecided.add(new Undecided(nested, result.getTxnBuilder()));
            }
        }
    }

    /** Returns the outcome. Its results have no items and no counts. */
    public TxnResult outcome() {
        return outcome.build();
    }
}
