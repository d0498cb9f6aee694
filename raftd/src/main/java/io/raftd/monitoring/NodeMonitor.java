package io.raftd.monitoring;

/**
 * A listener that is told when a node has started and when the node begins to stop. Any thread may
 * call these methods, and they do not block.
 */
public interface NodeMonitor {
    /** Reports that the log is recovered and the port is bound. There may be no quorum yet. */
    void started(NodeSampler node);

    /** Reports that a graceful stop has begun. */
    void stopping();

    /** Reports every few seconds that a stopping node has yet to save its data. */
    default void stopDelayed() {}
}
