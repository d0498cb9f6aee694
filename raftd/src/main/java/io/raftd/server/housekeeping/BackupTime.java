package io.raftd.server.housekeeping;

import io.raftd.protocol.wire.Status;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the time of the last backup, so that operators can be warned when backups are overdue.
 * Clients report each successful backup to the node. Until the first report, this class instead
 * holds the time at which the node began to expect backups. The time is stored in a file in the
 * data directory, so that a restart does not reset it.
 */
public final class BackupTime {
    private static final Logger log = LoggerFactory.getLogger(BackupTime.class);
    private static final String MADE = "made ";
    private static final String AWAITED = "awaited ";

    private final BackgroundFile file;
    private final Duration interval;
    private long madeMs;
    private long awaitedMs;

    BackupTime(Path data, Duration interval, Executor background, long nowMs) {
        Path path = data.resolve(DirectoryLayout.BACKUP_TIME);
        this.file = new BackgroundFile(path, "rw-------", background);
        this.interval = interval;
        read(path);
        if (interval.isZero() && awaitedMs != 0) {
            awaitedMs = 0;
            file.set("");
        } else if (!interval.isZero() && madeMs == 0 && awaitedMs == 0) {
            awaitedMs = nowMs;
            file.set(AWAITED + nowMs + "\n");
        }
    }

    private void read(Path path) {
        try {
            String line = Files.exists(path) ? Files.readString(path).strip() : "";
            madeMs = time(line, MADE);
            awaitedMs = time(line, AWAITED);
        } catch (IOException | NumberFormatException e) {
            log.warn("cannot read {}, so the time of the last backup is unknown", path);
        }
    }

    private static long time(String line, String label) {
        return line.startsWith(label) ? Long.parseLong(line.substring(label.length())) : 0;
    }

    /** Records a successful backup. */
    public void record(long nowMs) {
        madeMs = nowMs;
        awaitedMs = 0;
        file.set(MADE + nowMs + "\n");
    }

    /** Fills in the backup fields of the node's status report. */
    public void describe(Status.Builder status) {
        status.setBackupTimeMs(madeMs)
                .setBackupIntervalMs(interval.toMillis())
                .setBackupAwaitedMs(awaitedMs);
    }
}
