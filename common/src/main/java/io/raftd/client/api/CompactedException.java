package io.raftd.client.api;

import io.raftd.client.Outcome;

/**
 * Thrown when a read or a watch needs an old revision that the cluster has already dropped from its
 * history of changes.
 */
public final class CompactedException extends RaftdException {
    private static final long serialVersionUID = 1;

    CompactedException(Outcome outcome) {
        super(outcome);
    }

    /** Returns the oldest revision that the cluster still keeps. */
    public long oldestRevision() {
        return outcome().response().getRejection().getRevision();
    }
}
