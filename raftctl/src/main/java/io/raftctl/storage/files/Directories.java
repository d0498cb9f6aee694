package io.raftctl.storage.files;

import io.raftd.storage.file.DirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** File operations on a whole data directory. */
public final class Directories {
    private Directories() {}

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
     * If this process runs as root, gives the node's files and its old data to the owner of the
     * data directory, so that the node can open them.
     */
    public static void giveToOwner(Path directory) throws IOException {
        if (isRoots(Path.of("/proc/self")) && !isRoots(directory)) {
            PosixFileAttributes owner = Files.readAttributes(directory, PosixFileAttributes.class);
            try (Stream<Path> entries = Files.list(directory)) {
                for (Path entry : entries.toList()) {
                    String name = entry.getFileName().toString();
                    if (DirectoryLayout.isData(name) || name.startsWith(DirectoryLayout.OLD)) {
                        give(entry, owner);
                    }
                }
            }
        }
    }

    private static boolean isRoots(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid").equals(0);
    }

    /** Follows a link only into a folder that the owner has already. */
    private static void give(Path path, PosixFileAttributes owner) throws IOException {
        PosixFileAttributeView view = Objects.requireNonNull(Files.getFileAttributeView(
                path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
        if (!view.getOwner().equals(owner.owner())) {
            view.setOwner(owner.owner());
            view.setGroup(owner.group());
        }
        if (Files.isDirectory(path) && Files.getOwner(path).equals(owner.owner())) {
            for (String name : DirectoryLayout.names(path)) {
                give(path.resolve(name), owner);
            }
        }
    }
}
