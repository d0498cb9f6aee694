package io.raftd.storage.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Restricts the permissions of a data directory and its files to their owner. */
public final class OwnerOnly {
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(OWNER_READ, OWNER_WRITE, OWNER_EXECUTE);

    /** The permissions of a new directory, 0700. */
    public static final FileAttribute<?> DIRECTORY = PosixFilePermissions.asFileAttribute(OWNER);

    /** The permissions of a new file, 0600. */
    public static final FileAttribute<?> FILE =
            PosixFilePermissions.asFileAttribute(EnumSet.of(OWNER_READ, OWNER_WRITE));

    private OwnerOnly() {}

    /**
     * Makes an existing data directory, and the node's files in it, accessible only to their owner.
     * Returns the paths that could not be changed because another user owns them.
     */
    public static List<Path> tighten(Path directory) throws IOException {
        List<Path> refused = new ArrayList<>();
        tighten(directory, refused);
        for (Path entry : entries(directory)) {
            if (!DirectoryLayout.isOwn(entry.getFileName().toString())) {
                continue;
            }
            tighten(entry, refused);
            if (Files.isDirectory(entry, NOFOLLOW_LINKS)) {
                for (Path file : entries(entry)) {
                    tighten(file, refused);
                }
            }
        }
        return refused;
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static void tighten(Path path, List<Path> refused) throws IOException {
        Set<PosixFilePermission> now = Files.getPosixFilePermissions(path);
        Set<PosixFilePermission> owners = EnumSet.copyOf(OWNER);
        owners.retainAll(now);
        if (owners.equals(now)) {
            return;
        }
        try {
            Files.setPosixFilePermissions(path, owners);
        } catch (FileSystemException notOurs) {
            refused.add(path);
        }
    }
}
