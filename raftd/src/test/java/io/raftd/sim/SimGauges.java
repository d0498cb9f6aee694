package io.raftd.sim;

import io.raftd.node.port.Archive;
import io.raftd.node.port.DiskPlan;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.admin.Gauges;
import io.raftd.storage.DataDirectory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a simulated process measures for its status. It does not time its links. */
record SimGauges(
        Simulator world, SimNode machine, SimLinks links, DataDirectory storage, long startedAt)
        implements Gauges {
    @Override
    public long uptimeMs() {
        return (world.events().now() - startedAt) / SimPlan.MILLISECOND;
    }

    @Override
    public long wallTimeMs() {
        return machine.wallTimeMs();
    }

    @Override
    public long snapshotWrittenBytes() {
        return storage.snapshotWrittenBytes();
    }

    @Override
    public Archive.@Nullable Usage archive() {
        return storage.archive().usage();
    }

    @Override
    public long logBytes() {
        return storage.stats() == null ? 0 : storage.stats().bytes();
    }

    @Override
    public List<LogFile> logFiles() {
        return List.of();
    }

    @Override
    public long diskFreeBytes() {
        return storage.stats() == null ? 0 : storage.stats().freeBytes();
    }

    @Override
    public DiskPlan diskPlan() {
        return storage.stats() == null ? DiskPlan.UNMEASURED : storage.survey().plan();
    }

    @Override
    public @Nullable Long fsyncP99Us() {
        return 3 * machine.diskLatency() / 1000;
    }

    @Override
    public @Nullable Long writeP99Us() {
        return null;
    }

    @Override
    public Map<ReplicaId, Long> roundTripsUs() {
        return Map.of();
    }

    @Override
    public Status.Campaign campaign() {
        return Status.Campaign.getDefaultInstance();
    }

    @Override
    public double opsPerSecond() {
        return 0;
    }

    @Override
    public Map<Member, String> problems() {
        return links.problems();
    }

    @Override
    public List<Member> elsewhere() {
        return links.elsewhere();
    }

    /** An empty node was started with all other nodes in {@code --join}. */
    @Override
    public List<Joiner> joiners() {
        return world.nodes().stream()
                .filter(node -> node != machine
                        && node.status() != null
                        && node.status().cluster() == null
                        && !node.isDamaged()
                        && !node.isPaused()
                        && !world.network().isCut(node.endpoint(), machine.endpoint()))
                .map(node -> Joiner.newBuilder()
                        .setNode(node.id())
                        .setDisk(Uuids.bytes(node.status().self().disk()))
                        .setAddress(node.address())
                        .setFeatureLevel(node.release())
                        .setMaxStateBytes(node.budget().maxBytes())
                        .build())
                .toList();
    }

    @Override
    public @Nullable TlsStatus tls() {
        return null;
    }

    @Override
    public @Nullable WriteTrace trace(long index) {
        return null;
    }
}
