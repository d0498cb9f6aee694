package io.raftctl.storage.keys;

import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

import java.util.List;

/**
 * Puts more operations into one transaction than a branch may have, in nested groups without
 * conditions. A bulk job would otherwise spend most of its time waiting for round trips and fsyncs.
 */
public final class WideTxn {
    /** The nodes' default limit for a list, which the lists that enclose it count against. */
    private static final int LIST_LIMIT = 128;

    private static final int GROUP = 120;

    private static final int GROUPS = 5;

    /** A node that has not compiled its code yet would be busy with a wide batch for too long. */
    private static final int SMALL_BATCHES = 16;

    private WideTxn() {}

    /** Returns how many operations a job's next batch may have, after this many earlier ones. */
    static int capacity(long earlier) {
        return earlier < SMALL_BATCHES ? LIST_LIMIT : GROUPS * GROUP;
    }

    /** Returns the length of the longest list within an operation. */
    private static int inner(Txn.Op operation) {
        return Math.max(
                operation.getTxn().getComparesCount(), operation.getTxn().getThenCount());
    }

    /** Returns a transaction that runs the operations in order. It has groups only if it must. */
    public static Txn.Builder of(List<Txn.Op> operations) {
        int inner = operations.stream().mapToInt(WideTxn::inner).max().orElse(0);
        Txn.Builder txn = Txn.newBuilder();
        if (operations.size() + inner <= LIST_LIMIT) {
            return txn.addAllThen(operations);
        }
        for (int from = 0; from < operations.size(); from += GROUP) {
            List<Txn.Op> group =
                    operations.subList(from, Math.min(operations.size(), from + GROUP));
            txn.addThen(Txn.Op.newBuilder().setTxn(Txn.newBuilder().addAllThen(group)));
        }
        return txn;
    }

    /** Returns a read that tests the conditions in groups. Each group has a result. */
    public static Txn.Builder ofConditions(List<Txn.Compare> conditions) {
        Txn.Builder txn = Txn.newBuilder();
        for (int from = 0; from < conditions.size(); from += GROUP) {
            List<Txn.Compare> group =
                    conditions.subList(from, Math.min(conditions.size(), from + GROUP));
            txn.addThen(Txn.Op.newBuilder().setTxn(Txn.newBuilder().addAllCompares(group)));
        }
        return txn;
    }

    /** Returns the result of each operation, given how many there were. */
    public static List<TxnResult.OpResult> results(TxnResult result, int operations) {
        return result.getResultsCount() == operations
                ? result.getResultsList()
                : result.getResultsList().stream()
                        .flatMap(group -> group.getTxn().getResultsList().stream())
                        .toList();
    }
}
