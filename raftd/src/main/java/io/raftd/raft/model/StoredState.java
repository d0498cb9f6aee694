package io.raftd.raft.model;

import org.jspecify.annotations.Nullable;

/**
 * The durable state from which a replica starts.
 *
 * @param snapshot the newest snapshot, already loaded into the state machine, or null. There must
 *     be no gap between the snapshot and the log: {@code log.firstIndex <= snapshot.index + 1 <=
 *     log.lastIndex + 1}.
 * @param rebuilding whether the replica has lost log entries but kept its term and vote
 */
public record StoredState(
        HardState hardState, @Nullable Snapshot snapshot, LogSummary log, boolean rebuilding) {
    /** Creates the state of a replica that has not lost any entries. */
    public StoredState(HardState hardState, @Nullable Snapshot snapshot, LogSummary log) {
        this(hardState, snapshot, log, false);
    }

    public StoredState {
        long index = snapshot == null ? 0 : snapshot.index();
        if (log.firstIndex() > index + 1 || log.lastIndex() < index) {
            throw new IllegalArgumentException("the log (indexes " + log.firstIndex() + " to "
                    + log.lastIndex() + ") does not continue from the snapshot at index " + index);
        }
    }
}
