package io.raftd.storage.snapshot;

import io.raftd.files.FileProblem;
import io.raftd.names.SnapshotStep;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.SnapshotWork;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DamagedFiles;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.file.KnownFile;
import io.raftd.storage.file.SpaceReservations;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes, reads, receives and deletes the snapshot files of a data directory. This work runs
 * concurrently with log writes. A file gets its {@code .snap} name only after it is complete and
 * its fsync has succeeded.
 *
 * <pre>
 *   00000000000000070030-4.snap                    a complete snapshot
 *   00000000000000070030-4.snap.tmp                a snapshot being written
 *   00000000000000081250-5-9f86d081884c7d65.part   a partly received snapshot, kept for resuming
 * </pre>
 */
public final class SnapshotDirectory implements SnapshotStore, AutoCloseable {

    /** The suffix of a temporary file that is not yet a snapshot. */
    static final String TEMP_SUFFIX = ".tmp";

    /**
     * The number of bytes to write between two fsyncs. Frequent fsyncs limit how long a snapshot
     * can delay log writes on the same disk.
     */
    static final int STEP = 8 << 20;

    private final DataFiles files;
    private final FormatGuard format;
    private final SpaceReservations reservations;
    private final HistoryDirectory history;
    private final PartFiles parts;
    private final UploadedFiles uploads;
    private volatile @Nullable UUID cluster;
    private volatile @Nullable Snapshot newest;
    private volatile @Nullable Snapshot damaged;

    /** Whether only a read error speaks against that snapshot, so that a start may still use it. */
    private volatile boolean maybeSound;

    private volatile @Nullable NewestFile newestFile;
    private volatile boolean closed;
    private volatile boolean archiving;
    private final AtomicBoolean lackedSpace = new AtomicBoolean();
    private final SnapshotMeter meter = new SnapshotMeter();
    private @Nullable ArrivalCheck arrival;

    /** Takes ownership of {@code files}, which {@link #close} closes. */
    public SnapshotDirectory(
            DataFiles files,
            FormatGuard format,
            SpaceReservations reservations,
            HistoryDirectory history) {
        this.files = files;
        this.format = format;
        this.reservations = reservations;
        this.history = history;
        parts = new PartFiles(files, reservations, this::discard);
        uploads = new UploadedFiles(files, reservations, parts, this::source);
    }

    /**
     * Sets the cluster that the node belongs to.
     *
     * @param stored the newest durable snapshot, or null if there is none
     */
    public void setCluster(UUID id, @Nullable Snapshot stored) {
        cluster = id;
        newest = stored;
        newestFile = stored == null
                ? null
                : new NewestFile(stored, new FailStopFiles(files).stat(file(stored)));
    }

    private static String file(Snapshot snapshot) {
        return SnapshotHeader.file(snapshot.index(), snapshot.term());
    }

    /** What another program has done to the file of a snapshot. */
    public record Loss(Snapshot snapshot, String text) {}

    /** The file of the newest snapshot. Only the caller of {@link #loss} changes it. */
    private static final class NewestFile {
        final Snapshot snapshot;
        final KnownFile known;

        @Nullable
        Loss loss;

        NewestFile(Snapshot snapshot, DataFiles.@Nullable Stat found) {
            this.snapshot = snapshot;
            known = KnownFile.of(file(snapshot), found);
        }
    }

    /**
     * Checks that the newest snapshot still has its file, and returns null if so. One other thread
     * may call this with its own files, and does not wait for a snapshot in progress.
     */
    public @Nullable Loss loss(FailStopFiles disk) {
        NewestFile last = newestFile;
        if (last == null) {
            return null;
        }
        String text = last.known.loss(disk, last.snapshot.bytes());
        // This node itself removes a file that is damaged or no longer the newest.
        if (text != null && !last.snapshot.equals(damaged) && last == newestFile) {
            last.loss = new Loss(last.snapshot, text);
            maybeSound = false;
            damaged = last.snapshot;
        }
        return last.loss;
    }

    /** Sets whether {@link #retain} moves old snapshots to the archive or deletes them. */
    public void archive(boolean on) {
        archiving = on;
    }

    /** Returns whether a snapshot has not fit on the disk since the last call. */
    public boolean hasLackedSpace() {
        return lackedSpace.getAndSet(false);
    }

    /** Returns how many bytes were written, verified or loaded in all. Safe for any thread. */
    public long writtenBytes() {
        return meter.bytes();
    }

    @Override
    public @Nullable SnapshotWork work() {
        return meter.work();
    }

    /** Returns the index of the newest snapshot, or 0 if there is none. Safe for any thread. */
    public long newestIndex() {
        Snapshot last = newest;
        return last == null ? 0 : last.index();
    }

    @Override
    public Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException {
        return write(point, state, UnaryOperator.identity());
    }

    /** Works like {@link #write(SnapshotPoint, StateMachine.View)}, through a wrapped stream. */
    public synchronized Snapshot write(
            SnapshotPoint point, StateMachine.View state, UnaryOperator<OutputStream> wrap)
            throws IOException {
        Snapshot last = newest;
        if (last != null && last.point().equals(point) && !last.equals(damaged)) {
            return last;
        }
        String file = SnapshotHeader.file(point.index(), point.term());
        String temporary = file + TEMP_SUFFIX;
        checkOpen();
        Snapshot written;
        SnapshotChecksums checksums;
        // A start may still get along with that file, so it stays until the new one has its name.
        String unsound;
        meter.begin(SnapshotStep.WRITING, state.estimatedBytes());
        try {
            reservations.snapshotReached(0);
            if (last != null && last.equals(damaged)) {
                // A deleted file keeps its space while it is open.
                files.release(file(last));
            }
            files.create(temporary);
            try (OutputStream to = wrap.apply(new Output(temporary))) {
                SnapshotWriter out = new SnapshotWriter(to, cluster(), point);
                state.writeTo(out);
                written = out.end();
                checksums = out.checksums();
                to.flush();
            }
            unsound = last != null && last.equals(damaged) && !maybeSound ? file(last) : null;
            if (file.equals(unsound)) {
                DamagedFiles.keepCopy(files, file);
            }
            publish(temporary, file);
        } catch (IOException e) {
            discard(temporary, e);
            throw e;
        } finally {
            meter.end();
            reservations.snapshotEnded();
        }
        keep(written, checksums);
        damaged = null;
        if (unsound != null && !unsound.equals(file)) {
            DamagedFiles.setAside(files, List.of(unsound));
        }
        return written;
    }

    @Override
    public byte[] readUnfinished(SnapshotPoint point, long offset, int length) throws IOException {
        String temporary = SnapshotHeader.file(point.index(), point.term()) + TEMP_SUFFIX;
        try (DataFiles own = files.forAnotherThread()) {
            if (own.size(temporary) - length < offset) {
                return new byte[0];
            }
            ByteBuffer bytes = ByteBuffer.allocate(length);
            return own.read(temporary, offset, bytes) == length ? bytes.array() : new byte[0];
        } catch (NoSuchFileException notNow) {
            return new byte[0];
        }
    }

    @Override
    public Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException {
        meter.begin(SnapshotStep.WRITING, state.estimatedBytes());
        try {
            return new StreamedSnapshot(cluster(), point, state, meter::count);
        } finally {
            meter.end();
        }
    }

    /** Writes a file sequentially, and fsyncs it every {@link #STEP} bytes. */
    private final class Output extends OutputStream {
        private final String file;
        private long position;
        private long fsynced;

        Output(String file) {
            this.file = file;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] b, int offset, int length) throws IOException {
            checkOpen();
            if (files.size(file) < position) {
                throw new IOException(file + " was truncated while it was being written");
            }
            reservations.append(files, file, position, ByteBuffer.wrap(b, offset, length));

            position += length;
            meter.count(length);
            reservations.snapshotReached(position);
            if (position - fsynced >= STEP) {
                files.fsync(file);
                fsynced = position;
            }
        }
    }

    /** Fsyncs a complete file and gives it its final name. Does not fsync the directory. */
    private void publish(String temporary, String file) throws IOException {
        files.fsync(temporary);
        files.rename(temporary, file);
    }

    /** Makes the snapshot's name durable, and only then registers the snapshot. */
    private void keep(Snapshot snapshot, SnapshotChecksums checksums) throws IOException {
        files.fsyncDirectory(DirectoryLayout.SNAPSHOTS);
        if (snapshot.index() >= newestIndex()) {
            newestFile = new NewestFile(snapshot, files.stat(file(snapshot)));
            newest = snapshot;
            reservations.survey().expectIncoming(0);
            note(checksums);
        }
    }

    /** Stores the checksums of the newest snapshot, so that the next start need not hash it. */
    public void note(SnapshotChecksums checksums) {
        DigestNote.write(files, reservations, checksums);
    }

    private void discard(String file, IOException cause) {
        if (cause instanceof NoSpaceException) {
            lackedSpace.set(true);
        }
        try {
            files.delete(file);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    @Override
    public synchronized byte[] read(Snapshot snapshot, long offset, int maxBytes)
            throws IOException {
        checkOpen();
        String file = SnapshotHeader.file(snapshot.index(), snapshot.term());
        int wanted = (int) Math.max(0, Math.min(maxBytes, snapshot.bytes() - offset));
        ByteBuffer bytes = ByteBuffer.allocate(wanted);
        try {
            if (files.read(file, offset, bytes) < wanted) {
                throw new DamagedSnapshotException(offset, "ends before byte " + snapshot.bytes());
            }
        } catch (IOException e) {
            throw failure(snapshot, e);
        }
        return bytes.array();
    }

    @Override
    public synchronized void verify(Snapshot snapshot) throws IOException {
        String file = SnapshotHeader.file(snapshot.index(), snapshot.term());
        meter.begin(SnapshotStep.VERIFYING, snapshot.bytes());
        try {
            if (!new SnapshotReader(input(file)).end().equals(snapshot)) {
                throw new DamagedSnapshotException(0, "the file has changed since it was written");
            }
        } catch (IOException e) {
            throw failure(snapshot, e);
        } finally {
            meter.end();
        }
    }

    /** Notes that a snapshot cannot be read, and returns an exception that names its file. */
    private IOException failure(Snapshot snapshot, IOException cause) {
        if (snapshot.equals(newest)) {
            maybeSound = !(cause instanceof DamagedSnapshotException);
            damaged = snapshot;
        }
        String file = SnapshotHeader.file(snapshot.index(), snapshot.term());
        return new IOException(
                cause instanceof DamagedSnapshotException e
                        ? Defect.damage(file, e.offset(), e.reason()).toString()
                        : file + ": " + FileProblem.reason(cause),
                cause);
    }

    @Override
    public synchronized long staged(Snapshot snapshot) throws IOException {
        checkOpen();
        return parts.staged(snapshot);
    }

    @Override
    public synchronized long stage(Snapshot snapshot, long offset, byte[] bytes)
            throws IOException {
        checkOpen();
        return parts.stage(snapshot, offset, bytes);
    }

    @Override
    public synchronized long stageUpload(
            Snapshot snapshot, long offset, byte[] bytes, StateMachine reader) throws IOException {
        checkOpen();
        return uploads.stage(snapshot, offset, bytes, reader);
    }

    @Override
    public synchronized boolean discardForeign(UUID own) throws IOException {
        checkOpen();
        return uploads.discardForeign(own);
    }

    @Override
    public synchronized void check(Snapshot snapshot, StateMachine reader, boolean keep)
            throws IOException {
        checkOpen();
        follow(snapshot, reader, keep);
    }

    private ArrivalCheck follow(Snapshot snapshot, StateMachine reader, boolean keep)
            throws IOException {
        String part = PartFiles.part(snapshot);
        long stored = Math.min(files.size(part), snapshot.bytes());
        ArrivalCheck check = arrival;
        if (check == null || !check.continues(snapshot, stored) || check.keeps() && !keep) {
            endCheck();
            check = new ArrivalCheck(snapshot, cluster(), reader, keep, source(part), meter);
            arrival = check;
        }
        check.follow(stored);
        return check;
    }

    @Override
    public synchronized boolean keepStaged(Snapshot snapshot, UUID of, StateMachine reader)
            throws IOException {
        checkOpen();
        return uploads.keep(snapshot, of, reader, meter);
    }

    @Override
    public synchronized void endCheck() {
        if (arrival != null) {
            arrival.cancel();
            arrival = null;
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>A failed fsync must not be retried, because the retry could succeed even though the data
     * is lost. The received {@code .part} file is therefore renamed to {@code .tmp} before the
     * fsync. After a failure, another call finds no {@code .part} file to install.
     */
    @Override
    public synchronized boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight)
            throws IOException {
        checkOpen();
        String part = PartFiles.part(snapshot);
        ArrivalCheck check = follow(snapshot, reader, arrival != null && arrival.keeps());
        if (!check.isLoadable()) {
            endCheck();
            files.delete(part);
            return false;
        }
        history.receiver().markReceived(snapshot.index());
        if (!wasRight) {
            markInstall(snapshot.index());
        }
        String file = SnapshotHeader.file(snapshot.index(), snapshot.term());
        String temporary = file + TEMP_SUFFIX;
        format.admit(new FailStopFiles(files), snapshot.point().configuration().featureLevel());
        files.rename(part, temporary);
        try {
            publish(temporary, file);
        } catch (IOException e) {
            discard(temporary, e);
            throw e;
        }
        keep(snapshot, check.checksums());
        return true;
    }

    /**
     * Makes the archive give up the node's own snapshots. The leader's may be the cure for a wrong
     * state, which a backup of the past or a fallback would otherwise bring back.
     */
    private void markInstall(long index) throws IOException {
        if (!archiving || newest == null) {
            return;
        }
        try {
            files.createDirectory(ArchivedFiles.DIRECTORY);
            files.create(ArchivedFiles.installMark(index));
            files.release(ArchivedFiles.installMark(index));
        } catch (FileSystemException unwritable) {
            // No snapshot can move there either, and an optional archive must not stop a catch-up.
            return;
        }
        files.fsyncDirectory(ArchivedFiles.DIRECTORY);
    }

    @Override
    public synchronized StateMachine load(Snapshot snapshot, StateMachine reader) {
        meter.begin(SnapshotStep.LOADING, snapshot.bytes());
        try {
            StateMachine kept = arrival == null ? null : arrival.load(snapshot);
            endCheck();
            return kept != null
                    ? kept
                    : new SnapshotScan(new FailStopFiles(files), cluster(), meter::count)
                            .load(snapshot, reader);
        } finally {
            meter.end();
        }
    }

    @Override
    public synchronized long historyBytes(Snapshot snapshot) throws IOException {
        checkOpen();
        return history.tailBytes(snapshot.index());
    }

    @Override
    public synchronized byte[] readHistory(Snapshot snapshot, long back, int maxBytes)
            throws IOException {
        checkOpen();
        return history.send(snapshot.index(), back, maxBytes);
    }

    @Override
    public synchronized boolean stageHistory(Snapshot snapshot, long back, byte[] bytes)
            throws IOException {
        checkOpen();
        return history.receiver().receive(snapshot.index(), back, bytes);
    }

    private InputStream input(String file) {
        FileInput.Source source = source(file);
        return new FileInput((position, into) -> {
            int read = source.read(position, into);
            meter.count(read);
            return read;
        });
    }

    private FileInput.Source source(String file) {
        return (position, into) -> {
            checkOpen();
            return files.read(file, position, into);
        };
    }

    /**
     * {@inheritDoc}
     *
     * <p>Also deletes the {@code .part} files at or below the newest snapshot's index.
     */
    @Override
    public synchronized void retain(List<Snapshot> some) throws IOException {
        checkOpen();
        Snapshot last = newest;
        if (last == null) {
            return;
        }
        Set<String> kept = new HashSet<>();
        kept.add(SnapshotHeader.file(last.index(), last.term()));
        some.forEach(s -> kept.add(SnapshotHeader.file(s.index(), s.term())));
        List<String> gone =
                new ArrayList<>(SnapshotScan.files(files.list(DirectoryLayout.SNAPSHOTS)));
        gone.removeAll(kept);
        List<String> unfinished = parts.through(last.index());
        gone.addAll(unfinished);
        for (String file : gone) {
            if (archiving && !unfinished.contains(file)) {
                ArchivedFiles.moveOrDelete(files, file, ArchivedFiles.snapshot(file));
            } else {
                files.delete(file);
            }
        }
        if (!gone.isEmpty()) {
            files.fsyncDirectory(DirectoryLayout.SNAPSHOTS);
        }
        history.retainFrom(
                some.stream().mapToLong(Snapshot::index).reduce(last.index(), Math::min));
    }

    private UUID cluster() {
        UUID id = cluster;
        if (id == null) {
            throw new IllegalStateException("cannot store a snapshot before the cluster is formed");
        }
        return id;
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException("the storage is closed");
        }
    }

    /** Aborts any operation in progress on another thread, and closes the files. */
    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            endCheck();
            try {
                files.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
