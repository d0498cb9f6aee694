package io.raftctl.offline;

import io.raftd.protocol.wire.ArchiveListed;

/** The snapshots and the committed entries of a running or stopped node. */
public interface ArchiveSource {
    /** Returns the node's id. */
    String node();

    /** Returns how far the node's files reach. */
    ArchiveListed retained();

    /** Reads part of the snapshot at {@code index}. The result is empty at the end of the file. */
    byte[] snapshot(long index, long offset);

    /** Reads the records of at least one entry, from index {@code from} on. */
    byte[] records(long from);
}
