package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.RewindableFile;
import io.raftctl.offline.SnapshotFile;

import java.nio.file.Files;
import java.nio.file.Path;

/** The FILE parameter of the {@code raftctl snapshot} commands that read a snapshot file. */
final class SnapshotArgument {
    private Path path = Path.of("");

    /** Returns the argument for a path, which may be that of a directory of backups. */
    static SnapshotArgument resolved(Globals globals, Path path) {
        SnapshotArgument argument = new SnapshotArgument();
        argument.path = path;
        argument.resolveDirectory(globals);
        return argument;
    }

    void describe(Syntax syntax) {
        describe(syntax, "snapshot file, or - for stdin");
    }

    void describe(Syntax syntax, String about) {
        syntax.parameter("FILE").about(about).takes(Path.class, value -> path = value);
    }

    /** Replaces a directory with the newest intact backup in it. */
    void resolveDirectory(Globals globals) {

        if (!InputFile.isStream(path) && Files.isDirectory(path)) {
            path = SavedBackup.newestIn(path, globals);
            globals.say("The newest intact backup is " + path);
        }
    }

    /** Verifies and summarizes the file. */
    SnapshotDocument read(Globals globals) {
        InputFile file = input(globals);
        return new SnapshotDocument(path.toString(), SnapshotFile.read(file));
    }

    /** Opens the file, to be read more than once. */
    RewindableFile open(Globals globals) {
        return RewindableFile.open(
                input(globals), RewindableFile.scratch(globals.console().environment()));
    }

    InputFile input(Globals globals) {
        if (InputFile.isStream(path) && globals.console().isTerminal("STDIN")) {
            throw Failure.usage("cannot read a snapshot from a terminal")
                    .withNext("name a file, or pipe the snapshot into this command");
        }
        return new InputFile(path, globals.console().in(), globals.delayedProgress());
    }
}
