package io.raftctl.storage.entries;

import io.raftd.protocol.wire.ArchiveListed;

/** The log of one running or stopped node, with the snapshots from which it can be replayed. */
public interface ArchiveSource extends NodeLog {
    /** Returns how far the node's files reach. */
    ArchiveListed retained();

    /** Reads part of the snapshot at {@code index}. The result is empty at the end of the file. */
    byte[] snapshot(long index, long offset);

    /** Returns the oldest entry that is {@link #retained}. */
    @Override
    default long firstIndex() {
        return retained().getFirstIndex();
    }

    @Override
    default long lastIndex() {
        return retained().getLastIndex();
    }
}
