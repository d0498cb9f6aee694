package io.raftd.read;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the keys that each operation of a transaction has read, replaced or deleted. */
public final class TxnSources {
    /** The operations that ran, in order. A nested transaction stands for its operations. */
    private final List<TransactionOp> executed = new ArrayList<>();

    private final long revision;
    private final boolean changedKeys;

    /** {@code outcome} must have a result for each operation that ran. It needs no items. */
    public TxnSources(Transaction transaction, TxnResult outcome) {
        collect(transaction, outcome);
        revision = outcome.getRevision();
        boolean put = false;
        for (TransactionOp op : executed) {
            put |= op instanceof TransactionOp.Put;
        }
        changedKeys = put || outcome.getDeleted() > 0;
    }

    private void collect(Transaction transaction, TxnResult outcome) {
        List<TransactionOp> branch =
                outcome.hasFailedCompare() ? transaction.otherwise() : transaction.then();
        for (int i = 0; i < branch.size(); i++) {
            if (branch.get(i) instanceof Transaction nested) {
                collect(nested, outcome.getResults(i).getTxn());
            } else {
                executed.add(branch.get(i));
            }
        }
    }

    /** Returns the operations that ran, in order, without the nested transactions themselves. */
    public List<TransactionOp> executed() {
        return executed;
    }

    public boolean changedKeys() {
        return changedKeys;
    }

    /** Returns whether any operation that ran returns keys. */
    public boolean returnsKeys() {
        return executed.stream().anyMatch(op -> returned(op) != null);
    }

    /** Returns why a client may not make the transaction's reads, or null if it may. */
    public @Nullable Declined check(Reader reader) {
        for (TransactionOp op : executed) {
            if (op instanceof TransactionOp.Range range && range.revision() != 0) {
                Declined declined = range.revision() > revision
                        ? new Declined(Declined.Cause.FUTURE_REVISION, revision)
                        : reader.check(range.revision());
                if (declined != null) {
                    return declined;
                }
            }
        }
        return null;
    }

    /** Returns whether this node has all revisions that {@link #open} needs. */
    public boolean canOpen(Reader reader) {
        return executed.stream()
                .allMatch(op -> returned(op) == null || reader.canShow(revisionSeenBy(op)));
    }

    /** Returns a source for each operation that ran and returns keys, in order. */
    public List<KeySource> open(Reader reader) {
        List<KeySource> sources = new ArrayList<>(1);
        List<TransactionOp> writes = List.of();
        for (int i = 0; i < executed.size(); i++) {
            TransactionOp op = executed.get(i);
            KeyRange keys = returned(op);
            if (keys != null && (writes.isEmpty() || readsThePast(op))) {
                sources.add(KeySource.at(reader, revisionSeenBy(op), keys));
            } else if (keys != null) {
                sources.add(new KeySource(
                        reader, keys, reader.view(revision - 1), reader.view(revision), writes));
            }
            if (changedKeys && !(op instanceof TransactionOp.Range)) {
                writes = executed.subList(0, i + 1);
            }
        }
        return sources;
    }

    private long revisionSeenBy(TransactionOp op) {
        return readsThePast(op)
                ? ((TransactionOp.Range) op).revision()
                : changedKeys ? revision - 1 : revision;
    }

    private static boolean readsThePast(TransactionOp op) {
        return op instanceof TransactionOp.Range range && range.revision() != 0;
    }

    private static @Nullable KeyRange returned(TransactionOp op) {
        if (op instanceof TransactionOp.Put put) {
            return put.previous() ? KeyRange.of(put.key()) : null;
        }
        if (op instanceof TransactionOp.Delete delete) {
            return delete.previous() ? delete.keys() : null;
        }
        return ((TransactionOp.Range) op).keys();
    }
}
