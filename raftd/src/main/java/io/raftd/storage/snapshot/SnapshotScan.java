package io.raftd.storage.snapshot;

import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.log.LogVisitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies the snapshots in a data directory, without changing any file. The scan is part
 * of opening or inspecting the directory.
 */
public final class SnapshotScan {
    private final FailStopFiles disk;
    private final @Nullable UUID cluster;
    private final LongConsumer bytesRead;

    /** If {@code cluster} is null, the scan accepts snapshots of any cluster. */
    public SnapshotScan(FailStopFiles disk, @Nullable UUID cluster) {
        this(disk, cluster, _ -> {});
    }

    SnapshotScan(FailStopFiles disk, @Nullable UUID cluster, LongConsumer bytesRead) {
        this.disk = disk;
        this.bytesRead = bytesRead;
        this.cluster = cluster;
    }

    /** Returns the snapshot files in a directory listing, oldest first. */
    public static List<String> files(List<String> names) {
        return names.stream()
                .filter(name -> SnapshotHeader.name(name) != null)
                .map(name -> DirectoryLayout.SNAPSHOTS + "/" + name)
                .toList();
    }

    /**
     * Returns the temporary files in a directory listing. The node deletes them when it next
     * starts.
     */
    public static List<String> leftovers(List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(SnapshotDirectory.TEMP_SUFFIX))
                .map(name -> DirectoryLayout.SNAPSHOTS + "/" + name)
                .toList();
    }

    /**
     * A verified snapshot, and its state if that was asked for.
     *
     * @param unnoted the file's checksums if it had to be hashed, for lack of a {@link DigestNote}
     */
    public record Loaded(
            Snapshot snapshot,
            @Nullable StateMachine state,
            @Nullable SnapshotChecksums unnoted) {}

    /**
     * Verifies and returns the newest snapshot, or returns null if there is none. If there is a
     * {@code reader}, it loads the state in the same pass.
     */
    @Nullable
    public Loaded newest(@Nullable StateMachine reader) {
        List<String> files = files(disk.list(DirectoryLayout.SNAPSHOTS));
        return files.isEmpty() ? null : load(files.getLast(), reader);
    }

    /**
     * Verifies and returns all snapshots, oldest first. The visitor receives only the problems that
     * affect the node's next start: leftover files and a defect in the newest snapshot.
     */
    public List<StoredSnapshot> inspect(LogVisitor visitor) {
        List<String> names = disk.list(DirectoryLayout.SNAPSHOTS);
        leftovers(names).forEach(file -> visitor.defect(leftover(file)));
        List<StoredSnapshot> all = new ArrayList<>();
        files(names).forEach(file -> all.add(read(file)));
        if (!all.isEmpty()) {
            @Nullable Defect defect = all.getLast().defect();
            if (defect != null) {
                visitor.defect(defect);
            }
        }
        return all;
    }

    /** Returns the snapshot of a {@code .part} file that is whole and intact, or null. */
    public @Nullable Snapshot uploaded() {
        for (String part : PartFiles.among(disk.list(DirectoryLayout.SNAPSHOTS))) {
            try {
                return new SnapshotReader(input(part)).end();
            } catch (DamagedSnapshotException unfinished) {
                // Another upload can go on with it.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                disk.release(part);
            }
        }
        return null;
    }

    public static Defect leftover(String file) {
        return new Defect(Kind.LEFTOVER, file, 0, "an incomplete snapshot");
    }

    public StoredSnapshot read(String file) {
        long bytes = disk.size(file);
        try {
            SnapshotReader reader = new SnapshotReader(input(file));
            @Nullable Defect defect = misplaced(reader.header(), file);
            Snapshot snapshot = reader.end();
            return new StoredSnapshot(file, bytes, defect == null ? snapshot : null, defect);
        } catch (DamagedSnapshotException e) {
            return new StoredSnapshot(file, bytes, null, damage(file, e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private @Nullable Defect misplaced(SnapshotHeader header, String file) {
        if (cluster != null && !cluster.equals(header.cluster())) {
            return new Defect(
                    Kind.FOREIGN,
                    file,
                    0,
                    "the file belongs to cluster " + header.cluster() + ", not " + cluster);
        }
        return header.file().equals(file)
                ? null
                : Defect.damage(
                        file, 0, "the header belongs to a different file, " + header.file());
    }

    /** Loads a previously verified snapshot into a new state machine. */
    public StateMachine load(Snapshot snapshot, StateMachine reader) {
        String file = SnapshotHeader.file(snapshot.index(), snapshot.term());
        Loaded loaded = load(file, reader);
        if (!loaded.snapshot.equals(snapshot)) {
            throw Defect.damage(file, 0, "the file has changed since it was verified")
                    .failure();
        }
        return Objects.requireNonNull(loaded.state);
    }

    private Loaded load(String file, @Nullable StateMachine reader) {
        try {
            SnapshotChecksums noted = DigestNote.read(disk.unguarded(), file);
            SnapshotReader in = new SnapshotReader(input(file), noted == null);
            Defect defect = misplaced(in.header(), file);
            StateMachine state = defect != null || reader == null ? null : in.load(reader);
            Snapshot snapshot = in.end();
            if (defect != null) {
                throw defect.failure();
            }
            if (noted == null) {
                return new Loaded(snapshot, state, in.checksums());
            }
            if (!noted.isSameFile(in.checksums())) {
                throw new DamagedSnapshotException(0, "the file has changed since it was verified");
            }
            return new Loaded(
                    new Snapshot(snapshot.point(), noted.bytes(), noted.digest()), state, null);
        } catch (DamagedSnapshotException e) {
            throw damage(file, e).failure();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Defect damage(String file, DamagedSnapshotException e) {
        return Defect.damage(file, e.offset(), e.reason());
    }

    /** Opens a stream that reports I/O errors as StorageFailure, never as IOException. */
    private InputStream input(String file) {
        return new FileInput((position, into) -> {
            int read = disk.read(file, position, into);
            bytesRead.accept(read);
            return read;
        });
    }
}
