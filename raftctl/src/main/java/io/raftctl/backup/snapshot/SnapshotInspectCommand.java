package io.raftctl.backup.snapshot;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.storage.past.SnapshotArgument;

/** {@code raftctl snapshot inspect}: verifies a snapshot file and prints its metadata. */
final class SnapshotInspectCommand extends Verb {
    private final SnapshotArgument file = new SnapshotArgument(syntax, """
            snapshot file, DIR/ for the newest backup in a directory, or - for stdin
            """);

    SnapshotInspectCommand() {
        super(Effect.READS_LOCAL, """
                Show what a snapshot file contains
                Verifies the whole file and contacts no node.
                The file does not say which node wrote it, so nodes with the same data write
                identical files.
                Exit code 7: the file does not exist.
                Exit code 9: the file is damaged.
                $ raftctl snapshot inspect backup.snap
                $ raftctl snapshot inspect backup.snap -o json
                """);
    }

    @Override
    protected void run() {
        file.resolveDirectory(globals());
        print(SnapshotDocument.read(file.input(globals())));
    }
}
