package io.raftd.raft;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;

import java.util.ArrayList;
import java.util.List;

/**
 * Generates consecutive log entries for benchmarks. The entries have term 1 and valid checksums,
 * and follow {@link ThreeVoters#GENESIS}. Only the newest entry is kept in memory.
 */
public final class EntryChain {
    private Entry last = ThreeVoters.GENESIS;

    /** Returns the newest entry. */
    public Entry last() {
        return last;
    }

    /** Returns the next entry. {@code clusterTimeMs} must not decrease between calls. */
    public Entry add(byte[] command, long clusterTimeMs) {
        Entry.Place place = new Entry.Place(last.index() + 1, 1, last.crc(), clusterTimeMs, 0);
        last = Entry.encode(EntryType.COMMAND, place, command);
        return last;
    }

    /** Returns the next {@code count} entries, all with the same command. */
    public List<Entry> add(byte[] command, int count) {
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(add(command, 0L));
        }
        return entries;
    }
}
