package io.raftd.raft;

/**
 * A request from the consensus core to read log entries from disk.
 *
 * @param peer the replica to send the entries to, or this replica if they are to be applied
 * @param from the index of the first entry
 * @param maxBytes the size limit. The first entry is returned even if it is larger.
 */
public record Fetch(ReplicaId peer, long from, int maxBytes) {}
