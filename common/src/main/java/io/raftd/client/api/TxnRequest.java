package io.raftd.client.api;

import io.raftd.protocol.wire.Txn;

import java.util.List;
import java.util.stream.Stream;

/**
 * A transaction to send to the cluster. It consists of conditions and two lists of operations. The
 * first list runs if all conditions hold, and the second list runs otherwise. All changes of a
 * transaction have the same revision. Instances are immutable.
 */
public final class TxnRequest {
    final List<TxnCondition> conditions;
    final Txn wire;

    private TxnRequest(List<TxnCondition> conditions, Txn.Builder wire) {
        this.conditions = conditions;
        this.wire = wire.build();
    }

    /** Starts a transaction with conditions. */
    public static TxnRequest when(TxnCondition... conditions) {
        return new TxnRequest(
                List.of(conditions),
                Txn.newBuilder()
                        .addAllCompares(Stream.of(conditions)
                                .map(condition -> condition.wire)
                                .toList()));
    }

    /** Returns a transaction without conditions. */
    public static TxnRequest of(TxnOp... operations) {
        return when().then(operations);
    }

    /** Adds operations that run if all conditions hold. */
    public TxnRequest then(TxnOp... operations) {
        return new TxnRequest(conditions, wire.toBuilder().addAllThen(encode(operations)));
    }

    /** Adds operations that run if a condition does not hold. */
    public TxnRequest otherwise(TxnOp... operations) {
        return new TxnRequest(conditions, wire.toBuilder().addAllOtherwise(encode(operations)));
    }

    private static List<Txn.Op> encode(TxnOp... operations) {
        return Stream.of(operations).map(operation -> operation.wire).toList();
    }
}
