package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;

/**
 * The leader's answer when it is asked to send its snapshot to a peer.
 *
 * @param unchanged true if nothing needs to be sent, because the peer has acknowledged all entries
 *     in the snapshot. The value is false while the transfer is in progress.
 */
public record SnapshotSendResult(boolean unchanged, Snapshot snapshot) {}
