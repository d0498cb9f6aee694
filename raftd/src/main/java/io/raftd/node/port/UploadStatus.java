package io.raftd.node.port;

import org.jspecify.annotations.Nullable;

/**
 * How far the upload of a snapshot file has come.
 *
 * @param bytes how many bytes of the file the node has
 * @param work the node's pass over any snapshot file, which the upload waits for
 */
public record UploadStatus(
        State state, long bytes, @Nullable SnapshotWork work) {
    /** What the node does with the file. */
    public enum State {
        /** It waits for more bytes, for its own checks, or for the leader's confirmation. */
        RECEIVING,
        /** It has verified the file, and keeps it until it is added to a cluster. */
        KEPT,
        /** It has committed the file's last entry, with or without the file. */
        REACHED
    }
}
