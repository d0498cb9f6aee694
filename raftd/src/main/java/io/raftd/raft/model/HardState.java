package io.raftd.raft.model;

import org.jspecify.annotations.Nullable;

/**
 * The term and vote, which must survive a crash (Raft paper, Figure 2). A node must make them
 * durable before sending any message that depends on them.
 *
 * @param term the highest term that the node has seen
 * @param vote the replica that the node voted for in that term, or null if the node has not voted
 */
public record HardState(long term, @Nullable ReplicaId vote) {
    public static final HardState NONE = new HardState(0, null);
}
