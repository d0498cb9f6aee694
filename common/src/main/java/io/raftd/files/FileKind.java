package io.raftd.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** What a path leads to. Only a regular file may be replaced, deleted or given another mode. */
public enum FileKind {
    ABSENT,
    REGULAR,
    /** A character device such as /dev/null, or an open descriptor such as /dev/stdout. */
    STREAM,
    /** A named pipe. Opening it blocks until it has a reader. */
    PIPE,
    /** A directory, a block device or a socket. */
    OTHER;

    public static FileKind of(Path path) throws IOException {
        int mode;
        try {
            mode = (int) Files.getAttribute(path, "unix:mode");
        } catch (NoSuchFileException absent) {
            return ABSENT;
        }
        // The types are those of inode(7).
        return switch (mode >> 12) {
            case 1 -> isDescriptor(path) ? STREAM : PIPE;
            case 2 -> STREAM;
            case 8 -> isDescriptor(path) ? STREAM : REGULAR;
            default -> OTHER;
        };
    }

    private static boolean isDescriptor(Path path) throws IOException {
        Path directory = AtomicFile.directory(path).toRealPath();
        return directory.toString().matches("/dev/fd|/proc/.*/fd")
                || Files.isSymbolicLink(path)
                        && isDescriptor(directory.resolve(Files.readSymbolicLink(path)));
    }
}
