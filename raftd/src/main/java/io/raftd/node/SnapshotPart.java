package io.raftd.node;

import io.raftd.raft.Snapshot;

/** A range of bytes that a client has read from a stored snapshot. */
public record SnapshotPart(Snapshot snapshot, byte[] bytes) {}
