package io.raftctl.backup.snapshot;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Verb;
import io.raftctl.storage.past.SavedBackup;
import io.raftctl.storage.past.SnapshotArgument;
import io.raftd.protocol.ErrorCode;

import java.nio.file.Path;

/** {@code raftctl snapshot verify}: checks that a snapshot file is intact. */
final class SnapshotVerifyCommand extends Verb {
    private final SnapshotArgument file = new SnapshotArgument(syntax, """
            snapshot file, DIR/ for all backups in a directory, or - for stdin
            """);

    SnapshotVerifyCommand() {
        super(Effect.READS_LOCAL, """
                Check every byte of a snapshot file
                Contacts no node.
                Exit code 7: the file does not exist.
                Exit code 9: the file is damaged.
                $ raftctl snapshot verify backup.snap
                $ raftctl snapshot verify backup.snap && cp backup.snap /mnt/backups
                $ gunzip <backup.snap.gz | raftctl snapshot verify -
                """);
    }

    @Override
    protected void run() {
        Path directory = file.directory();
        if (directory != null) {
            if (SavedBackup.files(directory).isEmpty()) {
                throw new Failure(ErrorCode.NOT_FOUND, directory + " has no backup")
                        .withNext("specify a backup file, or a directory with .snap files");
            }
            SnapshotListCommand.listBackups(globals(), directory);
            return;
        }
        SnapshotDocument intact = SnapshotDocument.read(file.input(globals()));
        print(file.input(globals()).name() + " is intact: " + intact.summary(), intact::json);
    }
}
