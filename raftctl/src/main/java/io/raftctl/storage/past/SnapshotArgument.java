package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.RewindableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The FILE parameter of the {@code raftctl snapshot} commands that read a snapshot file. */
public final class SnapshotArgument {
    private final Supplier<Path> typed;
    private @Nullable Path newest;

    /** Returns the argument for a path, which may be that of a directory of backups. */
    public static SnapshotArgument resolved(Globals globals, Path path) {
        SnapshotArgument argument = new SnapshotArgument(() -> path);
        argument.resolveDirectory(globals);
        return argument;
    }

    public SnapshotArgument(Syntax syntax, String about) {
        this(syntax.path("FILE", about).required()::get);
    }

    private SnapshotArgument(Supplier<Path> typed) {
        this.typed = typed;
    }

    private Path path() {
        return newest == null ? typed.get() : newest;
    }

    /** Returns the directory that the argument names, or null. */
    public @Nullable Path directory() {
        return !InputFile.isStream(path()) && Files.isDirectory(path()) ? path() : null;
    }

    /** Replaces a directory with the newest backup in it. */
    public void resolveDirectory(Globals globals) {
        if (directory() != null) {
            newest = SavedBackup.newestIn(path(), globals);
            globals.say("The newest intact backup is " + path());
        }
    }

    /** Opens the file, to be read more than once. */
    public RewindableFile open(Globals globals) {
        return RewindableFile.open(
                input(globals), RewindableFile.scratch(globals.console().environment()));
    }

    public InputFile input(Globals globals) {
        if (InputFile.isStream(path()) && globals.console().isTerminal("STDIN")) {
            throw Failure.usage("cannot read a snapshot from a terminal")
                    .withNext("specify a file, or pipe the snapshot into this command");
        }
        return new InputFile(path(), globals.console().in(), globals.progress());
    }
}
