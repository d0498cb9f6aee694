package io.raftctl.cli;

import io.raftd.files.AtomicFile;
import io.raftd.files.FileKind;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Checks and writes the files that a user names, and reports problems as a {@link Failure}. */
public final class OutputFiles {
    private OutputFiles() {}

    /**
     * Checks that the file may be created or replaced, and returns the path to write to. Symbolic
     * links to an existing file are resolved.
     */
    public static Path target(Path name, boolean overwrite) {
        if (!Files.exists(name, LinkOption.NOFOLLOW_LINKS)) {
            Path directory = AtomicFile.directory(name);
            if (!Files.isDirectory(directory)) {
                throw new Failure(ErrorCode.NOT_FOUND, "directory " + directory + " does not exist")
                        .withNext("create it, or choose another file name");
            }
            return name;
        }
        if (!Files.isRegularFile(name)) {
            throw Failure.usage(name + " is not a regular file")
                    .withNext("choose another file name");
        }
        if (!overwrite) {
            throw new Failure(ErrorCode.REFUSED, name + " exists")
                    .withNext("add --overwrite to replace it");
        }
        try {
            if (FileKind.of(name) == FileKind.CLOSED) {
                throw Failure.usage(name + " is not open for writing")
                        .withNext("choose another file name");
            }
            return name.toRealPath();
        } catch (IOException e) {
            throw failed(name, e);
        }
    }

    public static AtomicFile create(Path target) {
        return AtomicFile.create(target, e -> failed(target, e));
    }

    public static void write(Path target, byte[] bytes) {
        AtomicFile.save(target, bytes, e -> failed(target, e));
    }

    /** Returns the failure for a file that cannot be written. */
    public static Failure failed(Path target, IOException e) {
        if (e instanceof AtomicFile.NotDurableException) {
            return new Failure(
                            ErrorCode.PARTLY_DONE,
                            "wrote " + target + ", but cannot fsync its directory: "
                                    + e.getMessage())
                    .withNext("check the disk; the file may not survive a power failure");
        }
        return e instanceof ClosedByInterruptException
                ? new Failure(ErrorCode.INTERRUPTED, "interrupted")
                : new Failure(
                                ErrorCode.FAILED,
                                "cannot write " + target + ": " + FileProblem.reason(e))
                        .withNext("check the directory's permissions and free space");
    }
}
