package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftd.files.ByteMeters;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.Identity;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.storage.offline.LogRebuild.Verdict;
import io.raftd.storage.offline.LogRepair;
import io.raftd.storage.offline.StartPreview;
import io.raftd.text.Advice;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repairs or rebuilds the log of a stopped node. A repair cuts off an incomplete last write. A
 * rebuild sets the log aside, so that the node fetches it again from the leader. The data directory
 * stays locked until this object is closed.
 */
public final class LogMaintenance implements Closeable {
    private final Path directory;
    private final DiskFiles files;
    private @Nullable LogRebuild planned;

    /**
     * An incomplete write that a crash left at the end of a log.
     *
     * @param offset the byte offset in the file at which the write starts
     * @param firstLost the index of the first entry of the write
     */
    public record TornTail(String file, long offset, long firstLost) {}

    /**
     * The plan of a repair.
     *
     * @param node the node's id, or null if the directory has no valid identity file
     * @param torn the tail to cut off, or null if the log is intact
     */
    public record Repair(@Nullable String node, @Nullable TornTail torn) {}

    /**
     * The plan of a rebuild.
     *
     * @param node the node's id, or null if the directory has no valid identity file
     * @param inProgress whether an earlier rebuild has already set the log aside, so that there is
     *     nothing to do
     * @param dropped the files to set aside
     * @param snapshotIndex the index of the newest valid snapshot. The new log starts after this
     *     index, or at index 1 if the value is null.
     */
    public record Rebuild(
            @Nullable UUID cluster,
            @Nullable String node,
            boolean inProgress,
            List<String> damage,
            List<String> dropped,
            @Nullable Long snapshotIndex) {}

    private LogMaintenance(Path directory, DiskFiles files) {
        this.directory = directory;
        this.files = files;
    }

    /**
     * Opens and locks a data directory.
     *
     * @throws DirectoryException if the directory cannot be opened or its node is running
     */
    public static LogMaintenance open(Path directory, ByteMeters meters, boolean readOnly) {
        StoppedDirectory.checkIsDataDirectory(directory);
        try {
            return new LogMaintenance(
                    directory, StoppedDirectory.open(directory, meters, readOnly));
        } catch (StorageFailure e) {
            throw StoppedDirectory.inaccessible(directory, e);
        } catch (IOException e) {
            throw StoppedDirectory.failed(directory, e);
        }
    }

    private <T> T guarded(Supplier<T> work) {
        try {
            return work.get();
        } catch (StorageFailure e) {
            throw StoppedDirectory.inaccessible(directory, e);
        }
    }

    /**
     * Plans a repair without changing anything.
     *
     * @throws DamageException if there is damage that a repair cannot fix
     */
    public Repair planRepair() {
        LogRepair found = guarded(() -> LogRepair.find(files));
        if (!found.damage().isEmpty()) {
            throw beyondRepair(found);
        }
        Defect torn = found.torn();
        return new Repair(
                found.node(),
                torn == null ? null : new TornTail(torn.file(), torn.offset(), found.firstLost()));
    }

    /**
     * Builds an exception that names the damage and the remedy. The remedy depends on whether other
     * nodes have the log.
     */
    private DamageException beyondRepair(LogRepair found) {
        if (StoppedDirectory.translated(directory, () -> StartPreview.mendsAll(files))) {
            return DirectoryDamage.mendedByStart(directory, found.damage());
        }
        LogRebuild rebuild = guarded(() -> LogRebuild.find(files));
        DamageException damage = DirectoryDamage.of(directory, found.node(), found.damage());
        if (!found.canBeRebuilt() || rebuild.verdict() == Verdict.READY) {
            return damage;
        }
        Advice advice = rebuild.reason();
        List<String> details = new ArrayList<>(damage.details());
        details.add(advice.problem());
        return new DamageException(
                String.valueOf(damage.getMessage()),
                details,
                StoppedDirectory.steps(directory, advice));
    }

    /** Cuts off the torn tail that {@link #planRepair} reports. */
    public void cut() {
        guarded(() -> {
            LogRepair.find(files).run(files);
            return true;
        });
    }

    /**
     * Plans a rebuild without changing anything.
     *
     * @param worksWithout whether a cluster has a quorum and a leader without the node
     * @throws DamageException if the damage extends beyond the log and the snapshots
     * @throws DirectoryException if a rebuild is unnecessary or unsafe
     */
    public Rebuild planRebuild(BiPredicate<UUID, String> worksWithout) {
        LogRebuild found = guarded(() -> LogRebuild.find(files, worksWithout));
        boolean inProgress = switch (found.verdict()) {
            case TOO_MUCH_LOST -> throw StoppedDirectory.damaged(directory, found.reason());
            case REFUSED ->
                throw StoppedDirectory.unusable(ErrorCode.REFUSED, directory, found.reason());
            case UNCHANGED -> true;
            case READY -> false;
        };
        planned = found;
        Snapshot basis = found.basis();
        Identity identity = guarded(() -> Identity.read(files));
        return new Rebuild(
                identity == null ? null : identity.cluster(),
                found.node(),
                inProgress,
                DirectoryDamage.describe(found.damage()),
                found.dropped(),
                basis == null ? null : (Long) basis.index());
    }

    /**
     * Sets aside the files that {@link #planRebuild} reports.
     *
     * @param hasLeader whether the cluster is known to work without them
     */
    public void drop(boolean hasLeader) {
        guarded(() -> {
            Objects.requireNonNull(planned, "no rebuild is planned").run(files, hasLeader);
            return true;
        });
        try {
            Directories.giveToOwner(directory);
        } catch (IOException e) {
            throw StoppedDirectory.failed(directory, e);
        }
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw StoppedDirectory.failed(directory, e);
        }
    }
}
