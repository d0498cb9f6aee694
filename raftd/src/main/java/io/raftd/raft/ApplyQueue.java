package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the commit index and hands out committed entries for the state machine to apply. Each
 * entry is handed out once, in order. Entries that are no longer in memory are fetched from disk.
 *
 * <p>Invariant: {@code handedOut <= commit <= lastIndex}. Neither {@code handedOut} nor
 * {@code commit} ever decreases.
 */
final class ApplyQueue {
    private final ReplicaId self;
    private final RaftLog log;
    private final int maxBytes;
    private long commit;

    /** The index of the last entry that was handed out. */
    private long handedOut;

    private List<Entry> fetched = List.of();
    private boolean fetching;

    /**
     * Creates a queue that hands out batches of about {@code maxBytes}, starting after index
     * {@code handedOut}.
     */
    ApplyQueue(ReplicaId self, RaftLog log, int maxBytes, long commit, long handedOut) {
        this.self = self;
        this.log = log;
        this.maxBytes = maxBytes;
        this.commit = commit;
        this.handedOut = handedOut;
    }

    long commit() {
        return commit;
    }

    long handedOut() {
        return handedOut;
    }

    void commitTo(long index) {
        if (index > log.lastIndex()) {
            throw new IllegalStateException(
                    "commitIndex " + index + " > lastIndex " + log.lastIndex());
        }
        commit = Math.max(commit, index);
    }

    /** Skips all entries up to {@code index}, because a snapshot has replaced them. */
    void skipTo(long index) {
        commitTo(index);
        handedOut = Math.max(handedOut, index);
        fetched = List.of();
    }

    /** Returns whether committed entries are waiting and no fetch is pending. */
    boolean hasMore() {
        return handedOut < commit && !fetching;
    }

    /** Accepts the entries that this queue requested from disk. */
    void fetched(List<Entry> entries) {
        fetched = entries;
        fetching = false;
    }

    /**
     * Returns the next committed entries. The list is empty if there are none, or if they must be
     * fetched first.
     */
    List<Entry> next(Outbox outbox) {
        if (handedOut == commit) {
            return List.of();
        }
        List<Entry> next = log.inMemory(handedOut + 1, commit, maxBytes);
        boolean onDisk = next.isEmpty();
        if (onDisk) {
            next = takeFetched();
        }
        handedOut += next.size();
        if (onDisk && !fetching && (next.isEmpty() || mayReadAhead(next))) {
            fetching = true;
            outbox.fetch(new Fetch(self, handedOut + 1, maxBytes));
        }
        return next;
    }

    /**
     * Returns whether to fetch the following batch while this one is applied. An entry that exceeds
     * the size of a batch prevents that, so that the heap never holds two of those.
     */
    private boolean mayReadAhead(List<Entry> batch) {
        return handedOut < commit
                && batch.getFirst().length() <= maxBytes
                && log.inMemory(handedOut + 1, handedOut + 1, maxBytes).isEmpty();
    }

    /**
     * Returns the fetched entries that are committed and still in the log. A fetched entry can be
     * outdated: during the fetch, the log may have been truncated, and a different entry may have
     * been committed at the same index.
     */
    private List<Entry> takeFetched() {
        List<Entry> next = new ArrayList<>();
        for (Entry e : fetched) {
            if (e.index() == handedOut + 1 + next.size()
                    && e.index() <= commit
                    && log.holds(e.index(), e.term())) {
                next.add(e);
            }
        }
        fetched = List.of();
        return next;
    }
}
