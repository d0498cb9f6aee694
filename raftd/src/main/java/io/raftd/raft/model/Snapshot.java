package io.raftd.raft.model;

/**
 * Describes a snapshot file. The file's content depends only on the log up to the snapshot's index,
 * so all nodes write identical snapshots at the same index. A new leader can therefore resume a
 * snapshot transfer that another leader began.
 *
 * @param bytes the size of the file
 * @param digest the SHA-256 of the file, in hexadecimal
 */
public record Snapshot(SnapshotPoint point, long bytes, String digest) {
    public long index() {
        return point.index();
    }

    public long term() {
        return point.term();
    }

    @Override
    public String toString() {
        return "snapshot (" + index() + "," + term() + ")";
    }
}
