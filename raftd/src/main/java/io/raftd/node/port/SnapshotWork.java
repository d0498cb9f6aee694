package io.raftd.node.port;

import io.raftd.names.SnapshotStep;

/**
 * The progress of a long operation on a snapshot file, such as writing or loading it.
 *
 * @param totalBytes the size of the file, which is an estimate while the file is being written
 */
public record SnapshotWork(SnapshotStep step, long doneBytes, long totalBytes) {}
