package io.raftd.node;

import io.raftd.raft.Snapshot;

/**
 * The leader's answer to a request to send its snapshot to a peer.
 *
 * @param unchanged true if the peer has acknowledged all entries that the snapshot covers, false if
 *     the transfer is in progress
 */
public record SnapshotSendResult(boolean unchanged, Snapshot snapshot) {}
