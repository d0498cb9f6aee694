package io.raftd.raft.model;

/**
 * A request from the consensus core to read log entries from disk.
 *
 * @param peer the replica that needs the entries. It is the local replica if the entries are for
 *     the local state machine.
 * @param from the index of the first entry
 * @param maxBytes the limit on the total size. The first entry is returned even if it exceeds the
 *     limit.
 */
public record Fetch(ReplicaId peer, long from, int maxBytes) {}
