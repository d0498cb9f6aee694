package io.raftd.raft;

/**
 * The sizes of the consensus core's in-memory queues. All queues stay bounded, no matter how slow
 * the disk and the peers are.
 *
 * @param undurableBytes the size of the entries that are not yet durable. A follower stops
 *     accepting entries when this size reaches {@link Settings#windowBytes}. On a leader, the core
 *     does not limit this size, so the caller of {@link Raft#propose} must enforce a limit.
 * @param tailBytes the size of the entries in memory. It exceeds {@link Settings#tailBytes} only
 *     while no entry is both durable and applied, and {@link Settings#maxTailBytes} only while none
 *     is durable.
 * @param held the number of messages that are held back until the term and vote are durable. At
 *     most one message of each type is held for each peer.
 * @param fetches the number of pending reads from the log, at most one per replica
 */
public record Backlog(long undurableBytes, long tailBytes, int held, int fetches) {
    public static final Backlog NONE = new Backlog(0, 0, 0, 0);
}
