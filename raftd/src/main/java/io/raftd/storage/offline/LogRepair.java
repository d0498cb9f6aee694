package io.raftd.storage.offline;

import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.LogDiagnosis;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A plan to truncate the torn write at the end of a stopped node's log. A torn write is a write
 * that a crash interrupted, so it was never acknowledged. The node would do the same truncation
 * when it next starts. The repair changes nothing else.
 *
 * @param node the node id, or null if the identity is missing or invalid
 * @param damage the defects that prevent the node from starting; these are not repaired
 * @param torn where the torn write starts. Null if no write is torn or {@code damage} is not empty.
 * @param firstLost the index of the first entry in the torn write
 */
public record LogRepair(
        @Nullable String node,
        List<Defect> damage,
        @Nullable Defect torn,
        long firstLost) {
    /** Plans a repair and changes nothing. Throws StorageFailure if the disk is unreadable. */
    public static LogRepair find(DataFiles files) {
        LogDiagnosis diagnosis = new LogDiagnosis();
        Identity identity = DirectoryInspection.of(files, diagnosis).identity();
        List<Defect> damage = diagnosis.refusals();
        return new LogRepair(
                identity == null ? null : identity.node(),
                damage,
                damage.isEmpty() ? diagnosis.torn() : null,
                diagnosis.firstTorn());
    }

    /** Returns whether the other nodes can supply all of the damaged data. */
    public boolean canBeRebuilt() {
        return damage.stream().allMatch(Defect::canBeRebuilt);
    }

    /** Truncates the torn write durably, in the directory that was passed to {@link #find}. */
    public void run(DataFiles files) {
        if (torn != null) {
            FailStopFiles disk = new FailStopFiles(files);
            disk.fsyncDirectory(DirectoryLayout.LOG);
            disk.truncate(torn.file(), torn.offset());
            disk.fsync(torn.file());
        }
    }
}
