package io.raftd.client.api;

import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The result of a transaction. */
public final class TxnOutcome {
    private final TxnRequest request;
    private final TxnResult wire;

    TxnOutcome(TxnRequest request, TxnResult wire) {
        this.request = request;
        this.wire = wire;
    }

    /** Returns whether all conditions held. */
    public boolean succeeded() {
        return !wire.hasFailedCompare();
    }

    /** Returns the first condition that did not hold. */
    public Optional<TxnCondition> failedCondition() {
        return succeeded()
                ? Optional.empty()
                : Optional.of(request.conditions.get(wire.getFailedCompare()));
    }

    /** Returns the cluster's revision after the transaction. */
    public long revision() {
        return wire.getRevision();
    }

    /** Returns the number of keys that were deleted. */
    public long deleted() {
        return wire.getDeleted();
    }

    /**
     * Returns one listing for each read that ran, in order. The result is empty if the transaction
     * contains a write and was retried after a lost answer. The cluster answers such a retry from a
     * stored result, which lacks the values that were read. In that case, read the keys again at
     * {@link #revision}.
     */
    public Optional<List<KeyListing>> reads() {
        if (wire.getResultsOmitted()) {
            return Optional.empty();
        }
        List<Txn.Op> ran =
                succeeded() ? request.wire.getThenList() : request.wire.getOtherwiseList();
        return Optional.of(IntStream.range(0, ran.size())
                .filter(i -> ran.get(i).hasRange())
                .mapToObj(i ->
                        KeyListing.of(wire.getResults(i), ran.get(i).getRange().getRevision()))
                .toList());
    }

    @Override
    public String toString() {
        return failedCondition().map(failed -> "failed (" + failed + ")").orElse("succeeded")
                + " at revision " + revision();
    }
}
