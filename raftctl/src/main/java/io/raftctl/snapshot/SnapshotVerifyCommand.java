package io.raftctl.snapshot;

import io.raftctl.backup.SavedBackup;
import io.raftctl.backup.SnapshotArgument;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.ErrorCode;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code raftctl snapshot verify}: checks that a snapshot file is intact. */
final class SnapshotVerifyCommand extends Verb implements Callable<Integer> {
    private final SnapshotArgument file = new SnapshotArgument();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Check every byte of a snapshot file",
                "Contacts no node.",
                "Exit code 7: the file does not exist.",
                "Exit code 9: the file is damaged.");
        file.describe(syntax, "snapshot file, DIR/ for all backups there, or - for stdin");
        syntax.examples(
                "raftctl snapshot verify backup.snap",
                "raftctl snapshot verify backup.snap && cp backup.snap /mnt/backups",
                "gunzip <backup.snap.gz | raftctl snapshot verify -");
    }

    @Override
    public Integer call() {
        Path directory = file.directory();
        if (directory != null) {
            if (SavedBackup.files(directory).isEmpty()) {
                throw new Failure(ErrorCode.NOT_FOUND, directory + " has no backup")
                        .withNext("name a backup file, or a directory with .snap files");
            }
            SnapshotListCommand.listBackups(globals(), directory);
            return 0;
        }
        SnapshotDocument intact = SnapshotDocument.read(file.input(globals()));
        globals()
                .output()
                .print(
                        file.input(globals()).name() + " is intact: " + intact.summary(),
                        intact::json);
        return 0;
    }
}
