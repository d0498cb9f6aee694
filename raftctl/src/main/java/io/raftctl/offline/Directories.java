package io.raftctl.offline;

import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Checks and file operations for replacing a whole data directory. */
public final class Directories {
    private Directories() {}

    /** Resolves all symbolic links in the path of a directory, which need not exist yet. */
    public static Path realPath(Path directory) throws IOException {
        if (Files.exists(directory)) {
            return directory.toRealPath();
        }
        Path absolute = directory.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        if (Files.isSymbolicLink(absolute) && parent != null) {
            return realPath(parent.resolve(Files.readSymbolicLink(absolute)));
        }
        return parent == null || !Files.exists(parent)
                ? absolute
                : parent.toRealPath().resolve(absolute.getFileName());
    }

    /** Returns the path with {@code suffix} appended to its file name. */
    public static Path sibling(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    /**
     * Returns whether the path is in use. An empty directory counts as unused, because a move can
     * replace it.
     */
    public static boolean isOccupied(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isPresent();
        }
    }

    /** Fails if the directory is a mount point, which cannot be moved. */
    public static void checkMovable(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent == null || !Files.getFileStore(path).equals(Files.getFileStore(parent))) {
            throw new DirectoryException(
                    ErrorCode.REFUSED,
                    path + " is a mount point and cannot be renamed",
                    "move its files into a subdirectory, and give that as --data-dir");
        }
    }

    /** Deletes a file or a directory tree, if it exists. */
    public static void remove(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            for (Path path : childrenFirst(directory)) {
                Files.delete(path);
            }
        }
    }

    /** Lists a directory tree, children before their parents. */
    private static List<Path> childrenFirst(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /**
     * Copies the permissions of {@code template} to {@code directory}. Also copies the owner and
     * group to the directory and everything in it.
     */
    public static void copyOwnership(Path template, Path directory) throws IOException {
        PosixFileAttributes wanted = attributes(template).readAttributes();
        attributes(directory).setPermissions(wanted.permissions());
        for (Path path : childrenFirst(directory)) {
            PosixFileAttributes now = attributes(path).readAttributes();
            if (!now.owner().equals(wanted.owner()) || !now.group().equals(wanted.group())) {
                attributes(path).setOwner(wanted.owner());
                attributes(path).setGroup(wanted.group());
            }
        }
    }

    private static PosixFileAttributeView attributes(Path path) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view == null) {
            throw new FileSystemException(path.toString(), null, "the file system has no owners");
        }
        return view;
    }
}
