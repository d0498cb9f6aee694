package io.raftd.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A plan to truncate the torn write at the end of a stopped node's log. A torn write was
 * interrupted by a crash and never acknowledged. The repair removes it as the node's next start
 * would, and changes nothing else.
 *
 * @param node the node id, or null if the identity is missing or invalid
 * @param damage the defects that prevent the node from starting; these are not repaired
 * @param torn the start of the torn write, or null if there is none or if there is damage
 * @param firstLost the index of the first entry in the torn write
 */
public record LogRepair(
        @Nullable String node,
        List<Defect> damage,
        @Nullable Defect torn,
        long firstLost) {
    /** Plans a repair and changes nothing. Throws StorageFailure if the disk is unreadable. */
    public static LogRepair find(Files files) {
        LogDiagnosis diagnosis = new LogDiagnosis();
        Identity identity = DataDirectory.inspect(files, diagnosis).identity();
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
    public void run(Files files) {
        if (torn != null) {
            FailStopFiles disk = new FailStopFiles(files);
            disk.fsyncDirectory(SegmentedLog.DIRECTORY);
            disk.truncate(torn.file(), torn.offset());
            disk.fsync(torn.file());
        }
    }
}
