package io.raftd.raft;

/**
 * The sizes of the consensus core's in-memory queues. All of them stay bounded, however slow the
 * disk and the peers are.
 *
 * @param undurableBytes the size of the entries that are not yet durable. A follower stops
 *     accepting entries at {@link Settings#windowBytes}. On a leader, the caller of
 *     {@link Raft#propose} must enforce a limit.
 * @param tailBytes the size of the entries in memory. It exceeds {@link Settings#tailBytes} only if
 *     none of those entries is both durable and applied.
 * @param held the number of messages that wait for the term and vote to become durable, at most one
 *     per message type and peer
 * @param fetches the number of pending log reads, at most one per replica
 */
public record Backlog(long undurableBytes, long tailBytes, int held, int fetches) {
    public static final Backlog NONE = new Backlog(0, 0, 0, 0);
}
