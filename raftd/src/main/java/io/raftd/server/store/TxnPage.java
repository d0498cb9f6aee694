package io.raftd.server.store;

import com.google.protobuf.ByteString;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.read.Comparisons;
import io.raftd.read.KeySource;
import io.raftd.read.TxnSources;
import io.raftd.read.Walk;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.ResultEncoder;
import io.raftd.server.call.WireBytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers a read-only transaction of the native protocol. Its items total about 4 MiB at most. */
final class TxnPage extends PageAnswer {
    private final Transaction transaction;
    private final boolean holds;
    private final Comparisons comparisons;

    /** The reads that ran, once the comparisons are done. */
    private @Nullable List<Read> reads;

    private int finished;

    static TxnPage of(Context context, Txn wire, Transaction transaction) {
        Txn.Range only = wire.getComparesCount() == 0 && wire.getThenCount() == 1
                ? wire.getThen(0).getRange()
                : Txn.Range.getDefaultInstance();
        return new TxnPage(context, transaction, only.getHold(), only.getRevision());
    }

    private TxnPage(Context context, Transaction transaction, boolean holds, long revision) {
        super(context, TransactionResult.MAX_BYTES, holds ? revision : 0);
        this.transaction = transaction;
        this.holds = holds;
        comparisons = new Comparisons(reader, transaction);
    }

    @Override
    @Nullable
    ClientResponse fill(WorkBudget budget) {
        if (reads == null) {
            if (!comparisons.advance(budget)) {
                return null;
            }
            TxnSources sources = new TxnSources(transaction, comparisons.outcome());
            Declined declined = sources.check(reader);
            if (declined != null) {
                return ClientResponse.of(ResultEncoder.declined(declined));
            }
            reads = new ArrayList<>(1);
            for (KeySource source : sources.open(reader)) {
                reads.add(new Read(
                        (TransactionOp.Range) sources.executed().get(reads.size()), source));
            }
        }
        for (; finished < reads.size(); finished++) {
            if (!reads.get(finished).advance(budget)) {
                return null;
            }
        }
        TxnResult outcome = comparisons.outcome();
        if (holds && reads.getFirst().more) {
            long revision = reads.getFirst().range.revision();
            hold(revision == 0 ? outcome.getRevision() : revision);
        }
        return ClientResponse.encoded(Response.TXN_FIELD_NUMBER, encode(outcome, reads.iterator()));
    }

    private static ByteString encode(TxnResult outcome, Iterator<Read> reads) {
        ByteString encoded = outcome.toBuilder().clearResults().build().toByteString();
        for (TxnResult.OpResult result : outcome.getResultsList()) {
            ByteString rest = result.hasTxn()
                    ? WireBytes.field(
                            TxnResult.OpResult.TXN_FIELD_NUMBER, encode(result.getTxn(), reads))
                    : reads.next().encoded;
            ByteString start = result.toBuilder().clearTxn().build().toByteString();
            encoded = encoded.concat(
                    WireBytes.field(TxnResult.RESULTS_FIELD_NUMBER, start.concat(rest)));
        }
        return encoded;
    }

    /** One read of the transaction. */
    private final class Read {
        private final TransactionOp.Range range;
        private final KeySource source;
        private @Nullable Walk<KeyCursor> keys;
        private @Nullable Walk<Long> counting;

        /** A key that was found but not added yet. */
        private @Nullable KeyCursor found;

        private ByteString encoded = ByteString.EMPTY;
        private long added;
        private long count;
        private boolean listed;
        private boolean more;

        Read(TransactionOp.Range range, KeySource source) {
            this.range = range;
            this.source = source;
        }

        boolean advance(WorkBudget budget) {
            TxnResult.OpResult.Builder slice = TxnResult.OpResult.newBuilder();
            boolean done = list(slice, budget) && count(budget);
            if (done) {
                slice.setCount(count).setMore(more);
            }
            encoded = encoded.concat(slice.build().toByteString());
            return done;
        }

        private boolean list(TxnResult.OpResult.Builder slice, WorkBudget budget) {
            while (!listed && !budget.isUsedUp()) {
                keys = keys == null ? source.keys() : keys;
                found = found == null ? keys.next(budget) : found;
                if (found == null) {
                    listed = keys.isDone();
                } else if (range.detail() == TransactionOp.Detail.NONE || isFull()) {
                    more = range.detail() != TransactionOp.Detail.NONE;
                    count = added + 1;
                    listed = true;
                } else if (add(found, slice, budget)) {
                    found = null;
                    count = ++added;
                } else {
                    return false;
                }
            }
            if (listed) {
                // A cursor holds its last value, and nothing accounts for one from the files.
                keys = null;
                found = null;
            }
            return listed;
        }

        private boolean isFull() {
            return range.limit() != 0 && added >= range.limit()
                    || bytes() >= TransactionResult.MAX_BYTES;
        }

        private boolean add(KeyCursor key, TxnResult.OpResult.Builder slice, WorkBudget budget) {
            boolean values = range.detail() == TransactionOp.Detail.FULL;
            if (!admit(Item.bytes(key.keyLength(), values ? key.valueLength() : 0), budget)) {
                return false;
            }
            KeyValue.Builder item = ResultEncoder.item(values ? key.item() : key.item(0));
            slice.addItems(item);
            return true;
        }

        /** Counts the keys that were not listed, if there are any and the client has asked. */
        private boolean count(WorkBudget budget) {
            if (!range.count() || count == added) {
                return true;
            }
            counting = counting == null ? source.count() : counting;
            while (!counting.isDone() && !budget.isUsedUp()) {
                count = Objects.requireNonNullElse(counting.next(budget), count);
            }
            return counting.isDone();
        }
    }
}
