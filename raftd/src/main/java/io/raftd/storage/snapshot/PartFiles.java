package io.raftd.storage.snapshot;

import io.raftd.raft.model.Snapshot;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.SpaceReservations;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The partly received snapshots, which are kept so that a transfer can resume. One thread at a time
 * may use them.
 */
final class PartFiles {
    private static final String PART = ".part";
    private static final Pattern PART_NAME = Pattern.compile("\\d{20}-\\d+-[0-9a-f]{16}\\" + PART);
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final int STEP = SnapshotDirectory.STEP;

    private final DataFiles files;
    private final SpaceReservations reservations;
    private final BiConsumer<String, IOException> discard;

    /** The file that is known to have lost nothing in a failed fsync. */
    private @Nullable String trustedPart;

    /** {@code discard} deletes a file that has failed. */
    PartFiles(
            DataFiles files,
            SpaceReservations reservations,
            BiConsumer<String, IOException> discard) {
        this.files = files;
        this.reservations = reservations;
        this.discard = discard;
    }

    long staged(Snapshot snapshot) throws IOException {
        String part = part(snapshot);
        if (!parts().contains(part)) {
            return 0;
        }
        long bytes = files.size(part);
        if (bytes > snapshot.bytes()) {
            return 0;
        }
        if (bytes >= STEP && !part.equals(trustedPart)) {
            rewriteLastStep(part, bytes);
        }
        return bytes;
    }

    /**
     * Writes the end of an earlier process's file again. If its last fsync failed, those bytes can
     * be read, but would never reach the disk.
     */
    private void rewriteLastStep(String part, long bytes) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(STEP / 32);
        for (long at = (bytes / STEP - 1) * STEP; at < bytes; at += block.capacity()) {
            files.read(part, at, block.clear());
            files.write(part, at, block.flip());
        }
        fsyncPart(part);
    }

    void fsyncPart(String part) throws IOException {
        trustedPart = null;
        try {
            files.fsync(part);
        } catch (IOException e) {
            discard.accept(part, e);
            throw e;
        }
        trustedPart = part;
    }

    long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException {
        long here = staged(snapshot);
        if (offset < 0 || offset > here || bytes.length > snapshot.bytes() - offset) {
            throw new IOException(
                    "unexpected chunk (bytes %d to %d) of %s; %d of %d bytes have arrived so far"
                            .formatted(
                                    offset,
                                    offset + bytes.length,
                                    snapshot,
                                    here,
                                    snapshot.bytes()));
        }
        String part = part(snapshot);
        for (String other : parts()) {
            if (!other.equals(part)) {
                files.delete(other);
            }
        }
        try {
            if (here == 0) {
                begin(part, snapshot.bytes());
            }
            reservations.append(files, part, offset, ByteBuffer.wrap(bytes));
        } catch (NoSpaceException full) {
            discard.accept(part, full);
            throw full;
        }
        if (here / STEP < (offset + bytes.length) / STEP) {
            fsyncPart(part);
        }
        return Math.max(here, offset + bytes.length);
    }

    /**
     * Creates the {@code .part} file. Fails at once if the snapshot will not fit, so that the
     * remaining disk space stays available for the log.
     */
    private void begin(String part, long bytes) throws IOException {
        reservations.survey().expectIncoming(bytes);
        files.create(part);
        if (!reservations.admits(files, DirectoryLayout.SNAPSHOTS, bytes)) {
            throw new NoSpaceException(
                    part,
                    new IOException("the snapshot needs more than " + Phrases.size(bytes)
                            + " of free disk space"));
        }
    }

    /** Deletes a file that has failed. */
    void discard(String part, IOException cause) {
        discard.accept(part, cause);
    }

    List<String> parts() throws IOException {
        return among(files.list(DirectoryLayout.SNAPSHOTS));
    }

    /** Returns the files of partly received snapshots in a directory listing. */
    static List<String> among(List<String> names) {
        return names.stream()
                .filter(name -> PART_NAME.matcher(name).matches())
                .map(name -> DirectoryLayout.SNAPSHOTS + "/" + name)
                .toList();
    }

    static String part(Snapshot snapshot) throws IOException {
        if (!SHA_256.matcher(snapshot.digest()).matches()) {
            throw new IOException("not a SHA-256: " + snapshot.digest());
        }
        String id = "-" + snapshot.term() + "-" + snapshot.digest().substring(0, 16);
        return namePrefix(snapshot.index()) + id + PART;
    }

    /** Returns the name prefix shared by all snapshot files at an index. */
    private static String namePrefix(long index) {
        return DirectoryLayout.SNAPSHOTS + String.format(Locale.ROOT, "/%020d", index);
    }

    /** Returns the files of the snapshots up to an index. */
    List<String> through(long index) throws IOException {
        String newer = namePrefix(index + 1);
        return parts().stream().filter(part -> part.compareTo(newer) < 0).toList();
    }
}
