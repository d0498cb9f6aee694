package io.raftd.assembly;

import io.raftd.metrics.Histogram;
import io.raftd.node.port.Journal;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.security.Passwords;
import io.raftd.server.admin.FaultInjection;
import io.raftd.transport.PeerNetwork;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node is given besides its {@link NodeHost} and its {@link StoredData}.
 *
 * @param fsyncs the durations of the log's recent fsyncs, in ns
 * @param tls supplies the description of the node's certificate, or is null without TLS
 * @param faults null if fault injection is off
 */
public record NodeResources(
        Workers workers,
        PeerNetwork network,
        Journal journal,
        Histogram fsyncs,
        Passwords passwords,
        @Nullable Supplier<TlsStatus> tls,
        @Nullable FaultInjection faults) {

    /** The threads beside the event loop. Each runs its jobs in order. */
    public record Workers(
            Executor disk,
            Executor snapshots,
            Executor historyWrites,
            Executor historyReads,
            Executor events,
            Executor archive,
            Executor background) {}
}
