package io.raftd.assembly;

import io.raftd.node.NodeOptions;
import io.raftd.protocol.wire.Status;
import io.raftd.server.RequestLimits;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.server.housekeeping.SelfReport;

import java.time.Duration;
import java.util.List;

/**
 * The settings of a {@link NodeAssembly}.
 *
 * @param slowWrite the duration above which a write counts as slow
 * @param fileSystem the type of the data directory's file system, or "" if that is unknown
 */
public record NodeSetup(
        NodeOptions options,
        int priority,
        String version,
        RequestLimits requests,
        int maxClients,
        Duration slowWrite,
        Housekeeping.Options housekeeping,
        SelfReport self,
        List<Status.Warning> memoryWarnings,
        String fileSystem) {}
