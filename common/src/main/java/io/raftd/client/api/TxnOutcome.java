package io.raftd.client.api;

import io.raftd.protocol.wire.TxnResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a transaction. */
public final class TxnOutcome {
    private final TxnRequest request;
    private final TxnResult wire;
    private final @Nullable List<KeyListing> reads;

    TxnOutcome(TxnRequest request, TxnResult wire, @Nullable List<KeyListing> reads) {
        this.request = request;
        this.wire = wire;
        this.reads = reads;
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
     * Returns one listing for each read that ran, in order. A listing has all keys of its range, up
     * to the read's own limit. The result is empty only if the transaction was retried after a lost
     * answer, and what it had read could not be fetched from the history either.
     */
    public Optional<List<KeyListing>> reads() {
        return Optional.ofNullable(reads);
    }

    @Override
    public String toString() {
        return failedCondition().map(failed -> "failed (" + failed + ")").orElse("succeeded")
                + " at revision " + revision();
    }
}
