package io.raftctl.backup.snapshot;

import io.raftctl.cli.Globals;
import io.raftctl.cli.OutputFiles;
import io.raftctl.storage.files.BoltFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.remote.NodeAttempts;
import io.raftd.files.AtomicFile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Gives a verified backup its name. It replaces no backup of another cluster, which may be all that
 * is left of that cluster.
 */
final class BackupFile {
    private BackupFile() {}

    static Contents publish(Globals globals, AtomicFile file, Path target, Contents saved) {
        try {
            if (Files.exists(target)) {
                keepIfForeign(globals, target, saved.clusterId());
            }
        } catch (IOException e) {
            throw new NodeAttempts.FinalException(OutputFiles.failed(target, e));
        }
        file.publish();
        return saved.storedIn(target.toFile().length());
    }

    private static boolean isFromEtcd(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return BoltFile.startsLike(in.readNBytes(BoltFile.START_BYTES));
        }
    }

    private static void keepIfForeign(Globals globals, Path target, String cluster)
            throws IOException {
        String label = "unread";
        String kind = "unreadable file";
        if (Files.isReadable(target) && isFromEtcd(target)) {
            label = "etcd";
            kind = "backup of etcd";
        } else if (Files.isReadable(target)) {
            SnapshotFile.Header old = SnapshotFile.header(target);
            if (old == null || old.clusterId().equals(cluster)) {
                return;
            }
            label = old.clusterId().substring(0, 8);
            kind = "backup of cluster " + label;
        }
        // Without the ending .snap, the file is not among the backups of its directory.
        String name = target.getFileName() + "." + label;
        Path kept = target.resolveSibling(name);
        for (int copy = 2; Files.exists(kept, LinkOption.NOFOLLOW_LINKS); copy++) {
            kept = target.resolveSibling(name + "." + copy);
        }
        Files.move(target, kept);
        globals.invocation().changed();
        globals.warn("Kept the " + kind + " as " + kept);
    }
}
