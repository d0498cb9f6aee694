package io.raftctl.snapshot;

import io.raftctl.backup.SnapshotArgument;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.concurrent.Callable;

/** {@code raftctl snapshot inspect}: verifies a snapshot file and prints its metadata. */
final class SnapshotInspectCommand extends Verb implements Callable<Integer> {
    private final SnapshotArgument file = new SnapshotArgument();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Show what a snapshot file contains",
                "Verifies the whole file and contacts no node.",
                "The file does not say which node wrote it, so nodes with the same data"
                        + " write identical files.",
                "Exit code 7: the file does not exist.",
                "Exit code 9: the file is damaged.");
        file.describe(syntax, "snapshot file, DIR/ for the newest backup there, or - for stdin");
        syntax.examples(
                "raftctl snapshot inspect backup.snap",
                "raftctl snapshot inspect backup.snap -o json");
    }

    @Override
    public Integer call() {
        file.resolveDirectory(globals());
        globals().output().print(SnapshotDocument.read(file.input(globals())));
        return 0;
    }
}
