package io.raftd.server.admin;

import io.raftd.node.port.Archive;
import io.raftd.node.port.DiskPlan;
import io.raftd.protocol.wire.DiskUsage;

import java.util.Optional;

/** Describes a node's {@link DiskPlan} to its clients. */
final class DiskReport {
    private DiskReport() {}

    /** Returns nothing until the node has measured its disk. */
    static Optional<DiskUsage> of(Gauges gauges) {
        DiskPlan plan = gauges.diskPlan();
        if (plan.equals(DiskPlan.UNMEASURED)) {
            return Optional.empty();
        }
        Archive.Usage archive = gauges.archive();
        long archiveLimit = archive == null ? plan.archiveLimit() : archive.roomBytes();
        return Optional.of(DiskUsage.newBuilder()
                .setRoomBytes(plan.room())
                .setFreeBytes(plan.freeBytes())
                .setNeededBytes(plan.neededBytes())
                .setReserveBytes(plan.reserve())
                .setLog(share(gauges.logBytes(), plan.logLimit()))
                .setSnapshots(share(plan.used().snapshots(), plan.snapshotsLimit()))
                .setHistory(share(plan.used().history(), plan.historyLimit()))
                .setArchive(share(plan.used().archive(), archiveLimit))
                .build());
    }

    private static DiskUsage.Share.Builder share(long bytes, long limit) {
        return DiskUsage.Share.newBuilder().setBytes(bytes).setLimitBytes(limit);
    }
}
