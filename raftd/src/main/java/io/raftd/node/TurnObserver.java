package io.raftd.node;

import io.raftd.raft.Configuration;
import io.raftd.raft.Ready;

/**
 * Watches the work of a {@link Node}, which has no clock to time that work itself. All calls run on
 * the event loop.
 */
public interface TurnObserver {
    TurnObserver NONE = new TurnObserver() {};

    /** Reports an input that was queued for the next turn. */
    default void queued(Input input) {}

    /**
     * Reports the work of a turn before the node starts it.
     *
     * @param leaderTerm the current term if this node leads, otherwise 0
     */
    default void beforeReady(Ready ready, long leaderTerm, Configuration configuration) {}

    /** Reports that the committed entries are applied, and that the messages are about to leave. */
    default void afterReady(Ready ready) {}
}
