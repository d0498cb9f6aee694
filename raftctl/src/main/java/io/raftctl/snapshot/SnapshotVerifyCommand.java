package io.raftctl.snapshot;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.offline.SnapshotFile;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code raftctl snapshot verify}: checks that a snapshot file is intact. */
final class SnapshotVerifyCommand extends Verb implements Callable<Integer> {
    private Path file = Path.of("");

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Reads the file of a snapshot and checks every byte of it.",
                "Exit code 9: it is damaged; 7: there is no such file. No node is asked.");
        syntax.parameter("FILE").about("the file").takes(Path.class, value -> file = value);
        syntax.examples(
                "raftctl snapshot verify backup.snap",
                "raftctl snapshot verify backup.snap && cp backup.snap /mnt/backups");
    }

    @Override
    public Integer call() {
        SnapshotDocument intact = new SnapshotDocument(file.toString(), SnapshotFile.read(file));
        globals().output().print(file + " is sound: " + intact.summary(), intact::json);
        return 0;
    }
}
