package io.raftd.node.port;

import io.raftd.names.SnapshotStep;

/** How far a pass over a snapshot file has come. The total of a new file is an estimate. */
public record SnapshotWork(SnapshotStep step, long doneBytes, long totalBytes) {}
