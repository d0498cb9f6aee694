package io.raftd.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Knows what a node cannot rely on with each type of file system. Those that are no place for its
 * data only get a warning, because they are fine for a test.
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
        String risk = traits(type).risk;
        return risk == null
                ? null
                : Advice.of(
                        "the data of " + node + " is on " + type + ", so " + risk,
                        "unless this is a test, move the data directory to a local disk or a"
                                + " persistent volume");
    }

    /**
     * Returns whether an overwrite is sure to need no new space, so that zeros reserve space. A
     * copy-on-write file system allocates on every write, and a server or a host may use one.
     */
    public static boolean overwritesInPlace(String type) {
        return traits(type).inPlace;
    }

    private record Traits(@Nullable String risk, boolean inPlace) {}

    private static Traits traits(String type) {
        return switch (type) {
            case "tmpfs", "ramfs", "devtmpfs" -> new Traits("a reboot erases it", true);
            case "overlay", "aufs", "fuse.fuse-overlayfs" ->
                new Traits("removing the container erases it", !type.startsWith("fuse"));
            case "nfs", "nfs4", "cifs", "smb3", "smbfs" ->
                new Traits("fsync and file locking depend on a remote server", false);
            case "virtiofs", "9p" -> new Traits("fsync and file locking depend on the host", false);
            case "btrfs", "zfs", "bcachefs", "ceph" -> new Traits(null, false);
            default -> new Traits(null, !type.startsWith("fuse"));
        };
    }
}
