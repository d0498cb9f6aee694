package io.raftd.client.api;

import io.raftd.client.Outcome;

/** A read or a watch needs a revision that has left the cluster's history. */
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
