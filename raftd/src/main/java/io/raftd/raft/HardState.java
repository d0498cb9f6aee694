package io.raftd.raft;

import org.jspecify.annotations.Nullable;

/**
 * The state besides the log that must survive a crash (Raft paper, Figure 2). It must be durable
 * before any message that depends on it is sent.
 *
 * @param term the highest term that the node has seen
 * @param vote the replica that the node voted for in that term, or null if it has not voted
 */
public record HardState(long term, @Nullable ReplicaId vote) {
    public static final HardState NONE = new HardState(0, null);
}
