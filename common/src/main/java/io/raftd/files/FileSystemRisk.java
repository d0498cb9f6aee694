package io.raftd.files;

import static java.nio.charset.StandardCharsets.UTF_8;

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
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private FileSystemRisk() {}

    /**
     * Returns the type of the file system that holds a directory, or "" if that is unknown. Of
     * several mounts at one place, the latest hides the others, as NFS hides its automounter.
     * {@link Files#getFileStore} would name the earliest.
     */
    public static String typeOf(Path directory) {
        try {
            String real = directory.toRealPath() + "/";
            String type = "";
            int longest = 0;
            for (String line :
                    new String(Files.readAllBytes(MOUNTS), UTF_8).lines().toList()) {
                String[] fields = line.split(" ", -1);
                String place = fields[1].replace("\\040", " ").replaceFirst("/?$", "/");
                if (real.startsWith(place) && place.length() >= longest) {
                    longest = place.length();
                    type = fields[2];
                }
            }
            return type;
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
