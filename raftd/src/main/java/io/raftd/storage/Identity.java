package io.raftd.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.FailStopFiles;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The text file {@code identity}, which says which node, disk and cluster a data directory belongs
 * to. The file is written under a temporary name and then renamed, so it is never incomplete.
 *
 * <p>The format number is the feature level that raftd must support to read the directory. A
 * release that does not support this level refuses to start.
 *
 * <pre>
 *   raftd data directory, format 1      or a higher feature level
 *   node n1
 *   disk 7c9e6679-7425-40de-944b-e07fc1f90ae7
 *   cluster none                        or the id, then optionally "removed" or "rebuilding"
 *   parent 9b2d0c51-8c5b-4b7e-9e53-0f6f2f0f3c11 index 120 term 4        only in a restored cluster
 *   crc32c 0a1b2c3d                     covers all bytes before this line
 * </pre>
 *
 * @param format the format number. No data in the directory needs a higher feature level.
 * @param cluster the cluster id, or null while the node belongs to no cluster
 * @param removed whether the cluster has removed this replica, which makes the directory unusable
 * @param rebuilding whether the log may lack entries that this replica acknowledged. Such a replica
 *     does not vote.
 * @param parent the cluster from whose data {@link io.raftd.storage.offline.RestoredCluster}
 *     created this directory, or null if the directory was not created by a restore
 */
public record Identity(
        int format,
        String node,
        UUID disk,
        @Nullable UUID cluster,
        boolean removed,
        boolean rebuilding,
        @Nullable Parent parent) {
    public static final String FILE = "identity";
    public static final int MAX_BYTES = 1024;

    private static final int FIRST_FORMAT = Configuration.FIRST_LEVEL;
    private static final String TITLE = "raftd data directory, format ";
    private static final Pattern FORMAT = Pattern.compile(TITLE + "([1-9][0-9]{0,8})\n");
    private static final Pattern TEXT =
            Pattern.compile(FORMAT + "node ([^\n]+)\ndisk ([0-9a-f-]{36})\n"
                    + "cluster (none|[0-9a-f-]{36})( removed| rebuilding)?\n"
                    + "(?:parent ([0-9a-f-]{36}) index ([0-9]{1,18}) term ([0-9]{1,18})\n)?"
                    + "crc32c [0-9a-f]{8}\n");

    /**
     * The origin of a restored cluster's data: the original cluster's id, and the index and term of
     * the last entry that the data includes.
     */
    public record Parent(UUID cluster, long index, long term) {
        @Override
        public String toString() {
            return "of cluster " + cluster + " at index " + index + ", term " + term;
        }
    }

    public Identity {
        if (removed && cluster == null) {
            throw new IllegalArgumentException(
                    "the node is marked as removed, but has no cluster id");
        }
        if (rebuilding && (removed || cluster == null)) {
            throw new IllegalArgumentException(
                    "the node is marked as rebuilding, but is not a member of a cluster");
        }
        if (parent != null && cluster == null) {
            throw new IllegalArgumentException("the node is marked as restored from another"
                    + " cluster, but has no cluster id of its own");
        }
    }

    /** Creates the identity of a replica that is not removed, rebuilding or restored. */
    Identity(String node, UUID disk, @Nullable UUID cluster) {
        this(FIRST_FORMAT, node, disk, cluster, false, false, null);
    }

    /**
     * Reads the identity of a directory, or returns null if the file is missing.
     *
     * @throws StorageFailure if the file is invalid
     */
    public static @Nullable Identity read(DataFiles files) {
        FailStopFiles disk = new FailStopFiles(files);
        if (!disk.list("").contains(FILE)) {
            return null;
        }
        try {
            return decode(disk.readAll(FILE, MAX_BYTES));
        } catch (IllegalArgumentException e) {
            throw Defect.damage(FILE, 0, String.valueOf(e.getMessage())).failure();
        }
    }

    byte[] encode() {
        String text = TITLE + format + "\nnode " + node + "\ndisk " + disk + "\ncluster "
                + (cluster == null ? "none" : cluster) + stateSuffix() + "\n"
                + parentLine();
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(US_ASCII));
        return (text + String.format(Locale.ROOT, "crc32c %08x\n", crc.getValue()))
                .getBytes(US_ASCII);
    }

    private String stateSuffix() {
        if (removed) {
            return " removed";
        }
        return rebuilding ? " rebuilding" : "";
    }

    private String parentLine() {
        return parent == null
                ? ""
                : "parent " + parent.cluster + " index " + parent.index + " term " + parent.term
                        + "\n";
    }

    /**
     * Parses the contents of the file.
     *
     * @throws IllegalArgumentException unless the bytes are exactly as {@link #encode} writes them
     * @throws StorageFailure if the format requires a newer release
     */
    public static Identity decode(byte[] bytes) {
        String text = new String(bytes, US_ASCII);
        Matcher first = FORMAT.matcher(text);
        if (first.lookingAt() && Integer.parseInt(first.group(1)) > Configuration.NEWEST_LEVEL) {
            throw newer(first.group(1));
        }
        Matcher m = TEXT.matcher(text);
        if (!m.matches()) {
            throw new IllegalArgumentException("not a valid identity file");
        }
        String cluster = m.group(4);
        Identity identity = new Identity(
                Integer.parseInt(m.group(1)),
                m.group(2),
                UUID.fromString(m.group(3)),
                cluster.equals("none") ? null : UUID.fromString(cluster),
                " removed".equals(m.group(5)),
                " rebuilding".equals(m.group(5)),
                parent(m));
        if (!ByteBuffer.wrap(identity.encode()).equals(ByteBuffer.wrap(bytes))) {
            throw new IllegalArgumentException("the checksum does not match the file's contents");
        }
        return identity;
    }

    private static StorageFailure newer(String format) {
        return new StorageFailure(
                StorageFailure.Kind.FOREIGN,
                FILE + ": offset 0: the directory has format " + format
                        + ", but this release of raftd reads formats up to "
                        + Configuration.NEWEST_LEVEL
                        + "; nothing is damaged",
                "start the newer release that wrote it");
    }

    private static @Nullable Parent parent(Matcher m) {
        return m.group(6) == null
                ? null
                : new Parent(
                        UUID.fromString(m.group(6)),
                        Long.parseLong(m.group(7)),
                        Long.parseLong(m.group(8)));
    }

    Identity withCluster(UUID formed) {
        return new Identity(format, node, disk, formed, false, false, null);
    }

    Identity retired() {
        return new Identity(format, node, disk, cluster, true, false, parent);
    }

    /** Returns a copy with the rebuilding flag set. */
    public Identity withoutLog() {
        return new Identity(format, node, disk, cluster, removed, true, parent);
    }

    /** Returns a copy with the rebuilding flag cleared. */
    Identity rebuilt() {
        return new Identity(format, node, disk, cluster, removed, false, parent);
    }

    /** Returns a copy whose format is the given feature level. */
    Identity ofFormat(int level) {
        return new Identity(level, node, disk, cluster, removed, rebuilding, parent);
    }
}
