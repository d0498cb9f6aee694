package io.raftd.node;

/**
 * The digest of the state after the entry at {@code index}, which has the cluster time
 * {@code timeMs}.
 */
public record Checkpoint(long index, long digest, long timeMs) {
    public static final Checkpoint NONE = new Checkpoint(0, 0, 0);
}
