package io.raftd.files;

import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Knows the file systems that are no place for a node's data. They only get a warning, because they
 * are fine for a test.
 */
public final class FileSystemRisk {
    private FileSystemRisk() {}

    /** Returns the type of the file system that holds a directory, or "" if that is unknown. */
    public static String typeOf(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException noMountTable) {
            return "";
        }
    }

    /** Returns the warning for a node whose data is on this type of file system, or null. */
    public static @Nullable Advice of(String node, String type) {
        String risk = switch (type) {
            case "tmpfs", "ramfs", "devtmpfs" -> "a reboot erases it";
            case "overlay", "aufs", "fuse.fuse-overlayfs" -> "it is deleted with its container";
            case "nfs", "nfs4", "cifs", "smb3", "smbfs" ->
                "its fsyncs and its lock depend on a server";
            default -> null;
        };
        return risk == null
                ? null
                : Advice.of(
                        "the data of " + node + " is on " + type + ", so " + risk,
                        "unless this is a test, move it to a local disk or a persistent volume");
    }
}
