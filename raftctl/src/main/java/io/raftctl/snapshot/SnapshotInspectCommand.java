package io.raftctl.snapshot;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.offline.SnapshotFile;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code raftctl snapshot inspect}: verifies a snapshot file and prints its metadata. */
final class SnapshotInspectCommand extends Verb implements Callable<Integer> {
    private Path file = Path.of("");

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Shows what the file of a snapshot holds. All of it is verified.",
                "Exit code 9: it is damaged; 7: there is no such file.",
                "No node is asked. The file does not tell which node wrote it: of equal",
                "states all nodes write equal bytes.");
        syntax.parameter("FILE").about("the file").takes(Path.class, value -> file = value);
        syntax.examples(
                "raftctl snapshot inspect backup.snap",
                "raftctl snapshot inspect backup.snap -o json");
    }

    @Override
    public Integer call() {
        globals().output().print(new SnapshotDocument(file.toString(), SnapshotFile.read(file)));
        return 0;
    }
}
