package io.raftd.protocol.status;

import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster's backup is overdue. Each node reports the time of the last backup that
 * it was told about. A node that was down may not know of the latest backup, so this class uses the
 * newest backup that any node reports. A backup's age is computed from the clock of the reporting
 * node alone.
 */
public final class BackupAge {
    private BackupAge() {}

    /**
     * Returns a warning if the last backup is older than twice the backup interval, or else null.
     * If the nodes have different intervals, the shortest interval counts.
     */
    public static @Nullable String warning(List<Status> nodes) {
        long interval = Long.MAX_VALUE;
        long age = Long.MAX_VALUE;
        long awaited = 0;
        for (Status node : nodes) {
            if (node.getBackupIntervalMs() > 0) {
                interval = Math.min(interval, node.getBackupIntervalMs());
            }
            if (node.getBackupTimeMs() > 0) {
                age = Math.min(age, node.getWallTimeMs() - node.getBackupTimeMs());
            }
            if (node.getBackupAwaitedMs() > 0) {
                awaited = Math.max(awaited, node.getWallTimeMs() - node.getBackupAwaitedMs());
            }
        }
        boolean none = age == Long.MAX_VALUE;
        if ((none ? awaited : age) / 2.0 <= (double) interval) {
            return null;
        }
        String problem = none
                ? "no backup has been made for " + Phrases.duration(awaited)
                : "the last good backup is " + Phrases.duration(age) + " old";
        return problem + "; one is due every " + Phrases.duration(interval);
    }
}
