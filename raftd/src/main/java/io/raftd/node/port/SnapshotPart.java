package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;

/** A range of bytes that a client has read from a stored snapshot. */
public record SnapshotPart(Snapshot snapshot, byte[] bytes) {}
