package io.raftd.assembly;

import io.raftd.node.port.Archive;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.DiskPlans;
import io.raftd.protocol.wire.DiskUsage;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Status;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.log.LogUsage;

import java.util.Optional;

/**
 * Tells clients how much disk space a node uses, and how much it may use. The parts of the data
 * directory may lie on different file systems, each with its own {@link DiskPlan}. The totals then
 * describe the file system that is closest to being full.
 */
record DiskReport(DataDirectory storage) {
    void describe(Status.Builder status) {
        status.setSnapshotWrittenBytes(storage.snapshotWrittenBytes());
        Archive.Usage archive = storage.archive().usage();
        if (archive != null) {
            status.getArchiveBuilder()
                    .setBaseIndex(archive.baseIndex())
                    .setReachMs(archive.retentionMs())
                    .setWantedMs(archive.wantedMs())
                    .setBytes(archive.bytes())
                    .setRoomBytes(archive.spaceBytes())
                    .setDiskLimits(archive.diskLimits())
                    .setLacksRoom(archive.lacksSpace())
                    .setMountedApart(archive.mountedApart());
        }
        LogUsage log = storage.stats();
        if (log != null) {
            status.setLogBytes(log.bytes()).setDiskFreeBytes(log.freeBytes());
            usage(log)
                    .ifPresent(disk ->
                            status.setDiskUsage(disk).setDiskFreeBytes(disk.getFreeBytes()));
        }
    }

    void describe(LogStatsResult.Builder stats) {
        LogUsage log = storage.stats();
        if (log != null) {
            stats.setLogBytes(log.bytes());
            usage(log).ifPresent(stats::setDiskUsage);
            log.sealed().forEach(segment -> add(stats, segment, true));
            add(stats, log.active(), false);
        }
    }

    private static void add(
            LogStatsResult.Builder stats, LogUsage.Segment segment, boolean sealed) {
        stats.addSegmentsBuilder()
                .setFile(segment.file())
                .setFirstIndex(segment.firstIndex())
                .setLastIndex(segment.lastIndex())
                .setBytes(segment.bytes())
                .setSealed(sealed);
    }

    /** Returns nothing until the node has measured its disk for the first time. */
    private Optional<DiskUsage> usage(LogUsage log) {
        DiskPlans plans = storage.survey().plans();
        if (plans.equals(DiskPlans.UNMEASURED)) {
            return Optional.empty();
        }
        DiskPlan plan = plans.tightest();
        Archive.Usage archive = storage.archive().usage();
        long archiveLimit = archive == null ? plans.archive().archiveLimit() : archive.spaceBytes();
        return Optional.of(DiskUsage.newBuilder()
                .setRoomBytes(plan.space())
                .setFreeBytes(plan.freeBytes())
                .setNeededBytes(plan.neededBytes())
                .setReserveBytes(plan.reserve())
                .setLog(share(log.bytes(), plans.log().logLimit()))
                .setSnapshots(share(
                        plans.snapshots().used().snapshots(), plans.snapshots().snapshotsLimit()))
                .setHistory(
                        share(plans.history().used().history(), plans.history().historyLimit()))
                .setArchive(share(plans.archive().used().archive(), archiveLimit))
                .build());
    }

    private static DiskUsage.Share.Builder share(long bytes, long limit) {
        return DiskUsage.Share.newBuilder().setBytes(bytes).setLimitBytes(limit);
    }
}
