package io.raftctl.storage.entries;

import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Entry;

/** What log entries are about, in the words by which a user selects them. */
public enum EntryKind {
    /** The commands of clients, and those with which the cluster maintains its store. */
    WRITES,
    /** Configurations, and the barriers of forced installations. */
    MEMBERS,
    /** The first entry of each term. */
    ELECTIONS;

    static EntryKind of(Entry entry) {
        return switch (entry.type()) {
            case COMMAND -> WRITES;
            case CONFIGURATION -> MEMBERS;
            case NOOP -> ForcedInstall.isBarrier(entry) ? MEMBERS : ELECTIONS;
        };
    }
}
