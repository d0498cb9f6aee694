package io.raftd.kv.command;

import java.util.UUID;

/**
 * Identifies a write within a client session, so that a retried write never takes effect twice.
 *
 * <p>The constructor throws IllegalArgumentException unless {@code 1 <= firstIncomplete <= sequence
 * < firstIncomplete + WINDOW} and {@code clusterTimeMs >= 0}.
 *
 * @param session the session id, which the client chooses at random
 * @param sequence the number of the write, from 1. Concurrent writes may be applied in any order.
 * @param firstIncomplete the lowest sequence number whose result the client has not yet received
 * @param clusterTimeMs the cluster time that the client knew when it created the session. Cluster
 *     time is the clock that timestamps log entries. All writes of the session carry the same
 *     value.
 */
public record SessionStamp(UUID session, long sequence, long firstIncomplete, long clusterTimeMs) {
    /**
     * How many sequence numbers a session may use, starting at {@code firstIncomplete}. This limits
     * the number of results that the store caches per session.
     */
    public static final int WINDOW = 1024;

    /**
     * The stamp of a {@link MvccCommand} that belongs to no session. The store does not detect
     * retries of such a command.
     */
    public static final SessionStamp NONE = new SessionStamp(new UUID(0, 0), 1, 1, 0);

    public SessionStamp {
        if (firstIncomplete < 1 || firstIncomplete > sequence) {
            throw new IllegalArgumentException("the first incomplete sequence number is "
                    + firstIncomplete + ", but must be between 1 and the command's sequence number "
                    + sequence);
        }
        if (sequence - firstIncomplete >= WINDOW) {
            throw new IllegalArgumentException("sequence number " + sequence + " is " + WINDOW
                    + " or more ahead of the first incomplete sequence number " + firstIncomplete);
        }
        if (clusterTimeMs < 0) {
            throw new IllegalArgumentException(
                    "the cluster time " + clusterTimeMs + " ms is negative");
        }
    }
}
