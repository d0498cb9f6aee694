package io.raftd.monitoring;

/** Follows a node from its start to its stop. Any thread may call these methods. None blocks. */
public interface NodeMonitor {
    /** Reports that the log is recovered and the port is bound. There may be no quorum yet. */
    void started(NodeSampler node);

    /** Reports that a graceful stop has begun. */
    void stopping();
}
