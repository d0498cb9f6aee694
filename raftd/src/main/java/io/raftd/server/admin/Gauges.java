package io.raftd.server.admin;

import io.raftd.node.Checkpoint;
import io.raftd.node.port.LinkStatus;
import io.raftd.protocol.wire.Incident;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.protocol.wire.WriteTrace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Supplies measurements of the disk, the request load and the network for a node's status report.
 */
public interface Gauges {
    long uptimeMs();

    long wallTimeMs();

    LinkStatus links();

    /** Adds the sizes of the node's files, and the free space on its disk. */
    void describeDisk(Status.Builder status);

    /** Adds the log's files, and the free space on its disk. */
    void describeDisk(LogStatsResult.Builder stats);

    /**
     * Returns the 99th percentile of recent fsync durations, in microseconds. Returns null if there
     * was no recent fsync.
     */
    @Nullable
    Long fsyncP99Us();

    /**
     * Returns the 99th percentile of the time from proposal to commit, in microseconds. Returns
     * null if this node has not committed a write as the leader in the last second or two.
     */
    @Nullable
    Long writeP99Us();

    /** Describes this node's campaign. The result has a meaning only while the node campaigns. */
    Status.Campaign campaign();

    /** Returns how many committed entries the node has not applied, or 0 if it keeps up. */
    long overdueEntries();

    /** Returns recent digests of the state that other nodes are likely to have too. */
    List<Checkpoint> checkpoints();

    /** Returns the rate of reads and writes over the last few seconds. */
    double opsPerSecond();

    /** Returns what has disturbed the node or its followers in the last ten minutes. */
    default List<Incident> incidents() {
        return List.of();
    }

    /** Returns the nodes without a cluster that are connected to this node. */
    List<Joiner> joiners();

    /** Describes the node's certificate. Returns null if the node does not use TLS. */
    @Nullable
    TlsStatus tls();

    /**
     * Returns how long each step of a recent write took, or null if that is not known.
     * {@code index} is the write's log index, or 0 for the latest write.
     */
    @Nullable
    WriteTrace trace(long index);
}
