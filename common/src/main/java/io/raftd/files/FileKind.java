package io.raftd.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import org.jspecify.annotations.Nullable;

/** What a path leads to. Only a regular file may be replaced, deleted or given another mode. */
public enum FileKind {
    ABSENT,
    REGULAR,
    /** A character device such as /dev/null, or an open descriptor such as /dev/stdout. */
    STREAM,
    /** A descriptor that is not open for writing. The JVM may use its number for its own files. */
    CLOSED,
    /** A named pipe. Opening it blocks until it has a reader. */
    PIPE,
    /** A directory, a block device or a socket. */
    OTHER;

    public static FileKind of(Path path) throws IOException {
        FileKind kind = typeOf(path);
        Path descriptor = descriptor(path);
        if (descriptor == null || kind == OTHER) {
            return kind;
        }
        return kind != ABSENT
                        && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                                .contains(PosixFilePermission.OWNER_WRITE)
                ? STREAM
                : CLOSED;
    }

    private static FileKind typeOf(Path path) throws IOException {
        try {
            // The types are those of inode(7).
            return switch ((int) Files.getAttribute(path, "unix:mode") >> 12) {
                case 1 -> PIPE;
                case 2 -> STREAM;
                case 8 -> REGULAR;
                default -> OTHER;
            };
        } catch (NoSuchFileException absent) {
            return ABSENT;
        }
    }

    /** Returns the name of the descriptor that a path leads through, or null. */
    private static @Nullable Path descriptor(Path path) throws IOException {
        if (Files.isDirectory(path) || !Files.isDirectory(AtomicFile.directory(path))) {
            return null;
        }
        Path directory = AtomicFile.directory(path).toRealPath();
        if (directory.toString().matches("/dev/fd|/proc/.*/fd")) {
            return path;
        }
        return Files.isSymbolicLink(path)
                ? descriptor(directory.resolve(Files.readSymbolicLink(path)))
                : null;
    }
}
