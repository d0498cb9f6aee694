package io.raftd.server.store;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Txn;
import io.raftd.server.call.ClientResponse;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Converts a client's transaction from the wire format to the types of the key-value store. The
 * methods throw IllegalArgumentException for invalid input.
 */
public final class TxnDecoder {
    private TxnDecoder() {}

    public static Transaction transaction(Txn wire) {
        List<Comparison> comparisons = new ArrayList<>(wire.getComparesCount());
        wire.getComparesList().forEach(compare -> comparisons.add(comparison(compare)));
        return new Transaction(
                comparisons, branch(wire.getThenList()), branch(wire.getOtherwiseList()));
    }

    public static KeyRange range(KeySpan wire) {
        if (wire.getKey().isEmpty() && wire.getEnd().isEmpty()) {
            throw new IllegalArgumentException("the key is empty");
        }
        return Txns.range(wire);
    }

    /**
     * Returns the size of the largest put in the transaction, including both branches and any
     * nested transactions. The function {@code size} measures one put.
     */
    public static int largestPut(Txn wire, ToIntFunction<Txn.Put> size) {
        int largest = 0;
        for (List<Txn.Op> branch : List.of(wire.getThenList(), wire.getOtherwiseList())) {
            for (Txn.Op op : branch) {
                largest = Math.max(
                        largest,
                        op.hasTxn() ? largestPut(op.getTxn(), size) : size.applyAsInt(op.getPut()));
            }
        }
        return largest;
    }

    private static Comparison comparison(Txn.Compare wire) {
        Comparison.Target target = switch (wire.getTarget()) {
            case VERSION -> Comparison.Target.VERSION;
            case CREATE_REVISION -> Comparison.Target.CREATE_REVISION;
            case MOD_REVISION -> Comparison.Target.MOD_REVISION;
            case VALUE -> Comparison.Target.VALUE;
            case LEASE -> Comparison.Target.LEASE;
            case UNRECOGNIZED -> throw ClientResponse.unsupported("comparison");
        };
        Comparison.Relation relation = switch (wire.getRelation()) {
            case EQUAL -> Comparison.Relation.EQUAL;
            case GREATER -> Comparison.Relation.GREATER;
            case LESS -> Comparison.Relation.LESS;
            case NOT_EQUAL -> Comparison.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw ClientResponse.unsupported("comparison");
        };
        return new Comparison(
                range(wire.getKeys()),
                target,
                relation,
                wire.getNumber(),
                wire.getValue().toByteArray());
    }

    private static List<TransactionOp> branch(List<Txn.Op> wire) {
        List<TransactionOp> branch = new ArrayList<>(wire.size());
        for (Txn.Op op : wire) {
            branch.add(
                    switch (op.getKindCase()) {
                        case RANGE -> read(op.getRange());
                        case PUT -> put(op.getPut());
                        case DELETE ->
                            new TransactionOp.Delete(
                                    range(op.getDelete().getKeys()),
                                    op.getDelete().getPrevious());
                        case TXN -> transaction(op.getTxn());
                        case KIND_NOT_SET -> throw ClientResponse.unsupported("operation");
                    });
        }
        return branch;
    }

    private static TransactionOp read(Txn.Range wire) {
        Detail detail = switch (wire.getDetail()) {
            case FULL -> Detail.FULL;
            case KEYS -> Detail.KEYS;
            case NONE -> Detail.NONE;
            case UNRECOGNIZED -> throw ClientResponse.unsupported("read");
        };
        return new TransactionOp.Range(
                range(wire.getKeys()),
                wire.getRevision(),
                wire.getLimit(),
                detail,
                wire.getCount());
    }

    private static TransactionOp put(Txn.Put wire) {
        Expiry expiry = switch (wire.getExpiryCase()) {
            case LEASE -> wire.getLease() == 0 ? Expiry.NEVER : Expiry.LEASE;
            case TTL_MS -> Expiry.TTL;
            case KEEP_LEASE -> wire.getKeepLease() ? Expiry.KEEP : Expiry.NEVER;
            case EXPIRY_NOT_SET -> Expiry.NEVER;
        };
        return new TransactionOp.Put(
                wire.getKey().toByteArray(),
                wire.getKeepValue() ? null : wire.getValue().toByteArray(),
                expiry,
                wire.hasTtlMs() ? wire.getTtlMs() : wire.getLease(),
                wire.getPrevious());
    }
}
