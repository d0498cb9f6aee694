package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.files.Gzip;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.remote.NodeAttempts;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftd.files.AtomicFile;
import io.raftd.files.WriteBehind;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** Has a node take a snapshot and downloads it. If that node fails or stalls, tries the next. */
final class CurrentBackup {
    /** The maximum number of download attempts on one node. */
    private static final int ATTEMPTS = 5;

    private final Globals globals;
    private final ClusterProbe probe;
    private final Job job;
    private final boolean compress;

    /** Whether standard output has a part of a snapshot, which no other one can continue. */
    private boolean streaming;

    /** A saved snapshot, and the node that it came from. */
    record Saved(String node, Contents contents) {}

    /** Reads a written file, and throws {@link DamageException} if it is not what was meant. */
    private interface Check {
        Contents read(InputStream in) throws IOException;
    }

    CurrentBackup(Globals globals, ClusterProbe probe, Job job, boolean compress) {
        this.compress = compress;
        this.globals = globals;
        this.probe = probe;
        this.job = job;
    }

    /**
     * Saves the snapshot of the first node that can supply one.
     *
     * @param minIndex gives the index that a node's snapshot must reach
     * @param target the file to write, or null for standard output
     */
    Saved save(List<String> nodes, ToLongFunction<String> minIndex, @Nullable Path target) {
        return NodeAttempts.first(globals, nodes, job, node -> {
            RemoteSnapshots snapshots = new RemoteSnapshots(probe, node, job);
            return new Saved(node, save(snapshots, minIndex.applyAsLong(node), target));
        });
    }

    /**
     * If the download stalls, the node may take a newer snapshot and delete the file being
     * downloaded. This method then starts over, unless it writes to standard output.
     *
     * <p>The first download to a file begins while the node still writes the snapshot. If the node
     * abandons that snapshot, the next attempt waits for a finished one, and so learns why none
     * comes. Standard output always waits, because no other node could continue it.
     */
    private Contents save(RemoteSnapshots snapshots, long minIndex, @Nullable Path target) {
        if (minIndex == 0) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            snapshots.node() + " has not applied any entries yet")
                    .withNext(RemoteSnapshots.ANOTHER_NODE);
        }
        snapshots.awaitApplied(minIndex);
        for (int attempt = 1; ; attempt++) {
            SnapshotInfo taken = snapshots.take(minIndex, target != null && attempt == 1);
            if (taken.getIndex() < minIndex) {
                throw new Failure(
                                ErrorCode.FAILED,
                                snapshots.name() + " ends at index " + taken.getIndex()
                                        + ", but must include index " + minIndex)
                        .withNext(RemoteSnapshots.ANOTHER_NODE);
            }
            if (target == null) {
                return stream(snapshots, taken);
            }
            try {
                return store(snapshots, taken, target);
            } catch (Failure e) {
                if (e.code() != ErrorCode.NOT_FOUND || attempt == ATTEMPTS) {
                    throw e;
                }
                globals.say(e.getMessage() + "; starting again");
            }
        }
    }

    private Contents store(RemoteSnapshots snapshots, SnapshotInfo taken, Path target) {
        AtomicFile.Errors errors =
                e -> new NodeAttempts.FinalException(OutputFiles.failed(target, e));
        try (AtomicFile file = AtomicFile.create(target, errors);
                BackupStream packed = new BackupStream(file.stream(), compress);
                WriteBehind out = new WriteBehind(packed)) {
            CRC32C received = new CRC32C();
            Contents contents = download(snapshots, taken, bytes -> {
                received.update(bytes);
                out.write(bytes);
            });
            out.flush();
            packed.finish();
            // The download was parsed and hashed already, so equal bytes are enough.
            readBack(globals, file, target, contents.fileBytes(), in -> {
                CRC32C stored = new CRC32C();
                long bytes = in.transferTo(
                        new CheckedOutputStream(OutputStream.nullOutputStream(), stored));
                requireSame(
                        bytes == contents.fileBytes() && stored.getValue() == received.getValue());
                return contents;
            });
            return BackupFile.publish(globals, file, target, contents);
        } catch (IOException e) {
            throw errors.apply(e);
        }
    }

    /** Reads a written file back, and checks that it is a snapshot with this checksum. */
    static Contents verify(
            Globals globals, AtomicFile file, Path target, long bytes, String checksum) {
        return readBack(globals, file, target, bytes, in -> {
            Contents stored = SnapshotFile.read(target.toString(), in);
            requireSame(stored.checksum().equals(checksum));
            return stored;
        });
    }

    private static void requireSame(boolean same) {
        if (!same) {
            throw new DamageException("its content has changed", List.of());
        }
    }

    private static Contents readBack(
            Globals globals, AtomicFile file, Path target, long bytes, Check check) {
        try (InputStream in = globals.progress()
                .reading(
                        target.toString(),
                        bytes,
                        Gzip.unpacked(target.toString(), file.readBack()))) {
            return check.read(in);
        } catch (DamageException e) {
            throw new NodeAttempts.FinalException(new Failure(
                            ErrorCode.CORRUPT,
                            target
                                    + " was corrupted while being written to disk; nothing was"
                                    + " saved")
                    .withDetails(e.details())
                    .withNext("check the disk, and save the backup to a different disk"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Contents stream(RemoteSnapshots snapshots, SnapshotInfo taken) {
        BackupStream out = BackupStream.to(globals.output().indivisible(), compress);
        SnapshotDownload.Sink write = bytes -> {
            streaming = true;
            out.write(bytes);
        };
        try (out) {
            Contents contents = download(snapshots, taken, write);
            out.finish();
            return contents.storedIn(out.stored(contents.fileBytes()));
        } catch (Failure e) {
            if (!streaming) {
                throw e;
            }
            List<String> details = new ArrayList<>(e.details());
            details.add("discard the output: it is not a usable backup");
            throw new NodeAttempts.FinalException(e.withDetails(details)
                    .withNext(
                            e.code() == ErrorCode.NOT_FOUND
                                    ? "run this command again"
                                    : RemoteSnapshots.ANOTHER_NODE));
        }
    }

    private static Contents download(
            RemoteSnapshots snapshots, SnapshotInfo taken, SnapshotDownload.Sink out) {
        try {
            SnapshotDownload in = new SnapshotDownload(snapshots, taken, out);
            Contents contents = SnapshotFile.read(snapshots.name(), in);
            if (!contents.checksum().equals(in.digest())) {
                throw new DamageException(
                        snapshots.name() + " has the wrong SHA-256",
                        List.of("received " + contents.checksum(), "expected " + in.digest()));
            }
            return contents;
        } catch (DamageException e) {
            throw new Failure(ErrorCode.CORRUPT, String.valueOf(e.getMessage()))
                    .withDetails(e.details())
                    .withNext(RemoteSnapshots.ANOTHER_NODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
