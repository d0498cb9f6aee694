package io.raftd.storage.log;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.LogSummary.TermStart;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the log when a node starts. Recovery reads every segment file and fails if the log is
 * damaged. It then removes any torn writes and unfinished files that a crash left behind.
 */
public final class LogRecovery implements LogVisitor {
    public static final Defect NO_SEGMENT =
            Defect.damage(DirectoryLayout.LOG, 0, "the log has no segment files");
    private static final int COPY_BYTES = 256 << 10;

    private final FailStopFiles disk;
    private final @Nullable SnapshotPoint snapshot;
    private final CommitHint hint;
    private final List<Segment> segments = new ArrayList<>();
    private final List<TermStart> terms = new ArrayList<>();
    private final List<Entry> configurations = new ArrayList<>();
    private final List<Defect> unfinished = new ArrayList<>();
    private long clusterTimeMs;

    /** The term of the log's entry at the snapshot index, or -1 if the log has no such entry. */
    private long termAtSnapshot = -1;

    /**
     * The offset of the last {@link FsyncMark} in the newest segment. All bytes before the mark are
     * durable. The mark itself may not be durable, because the fsync after it may have failed.
     */
    private long lastMarkOffset;

    /**
     * The index of the last entry known to be committed, according to the {@link CommitHint} file.
     * This field is 0 if the log lacks that entry.
     */
    private long committed;

    private LogRecovery(FailStopFiles disk, @Nullable SnapshotPoint snapshot, CommitHint hint) {
        this.disk = disk;
        this.snapshot = snapshot;
        this.hint = hint;
        this.clusterTimeMs = snapshot == null ? 0 : snapshot.clusterTimeMs();
    }

    /**
     * Reads the whole log without changing it. Throws StorageFailure at the first damage.
     *
     * @param snapshot the newest snapshot, or null if there is none
     */
    public static LogRecovery read(
            FailStopFiles disk, UUID cluster, @Nullable SnapshotPoint snapshot, CommitHint hint) {
        LogRecovery recovery = new LogRecovery(disk, snapshot, hint);
        LogScan.run(disk, LogStart.of(cluster, snapshot), recovery);
        if (recovery.segments.isEmpty()) {
            throw NO_SEGMENT.failure();
        }
        if (recovery.hasLostGenesis()) {
            String reason = "the log is empty: even the cluster's first entry is missing";
            throw Defect.damage(recovery.newest().file(), 0, reason).failure();
        }
        return recovery;
    }

    /** Returns true if the log once held the cluster's first entry, but is now empty. */
    private boolean hasLostGenesis() {
        SegmentHeader oldest = segments.getFirst().header();
        return terms.isEmpty() && oldest.firstIndex() == 1 && !oldest.reset();
    }

    /**
     * Returns why the snapshot has made the log obsolete, or null if the log is still usable.
     *
     * <p>A snapshot can be ahead of the log in two cases: the snapshot came from another node, or
     * it includes entries that were not yet durable on this node. After a crash, the log may then
     * end before the snapshot's index or have a different term at that index. The snapshot replaces
     * the missing or conflicting entries.
     */
    @Nullable
    public String obsolete() {
        if (snapshot == null
                || termAtSnapshot == snapshot.term()
                || segments.getFirst().firstIndex() == snapshot.index() + 1) {
            return null;
        }
        long last = newest().nextIndex() - 1;
        return last < snapshot.index()
                ? "the log ends at index " + last + ", before snapshot " + place(snapshot)
                : "the log conflicts with snapshot " + place(snapshot)
                        + ": the entry at that index has term " + termAtSnapshot;
    }

    private static String place(SnapshotPoint point) {
        return place(point.index(), point.term());
    }

    private static String place(long index, long term) {
        return "(" + index + "," + term + ")";
    }

    /**
     * Returns a message if acknowledged entries are known to be lost, otherwise null. Entries are
     * lost if neither the log nor the snapshot contains the entry that the commit hint records. In
     * that case, either someone restored an older copy of the log, or the disk lost fsynced data.
     */
    @Nullable
    public String loss() {
        long covered = snapshot == null ? 0 : snapshot.index();
        if (hint.index() <= covered || committed == hint.index() && obsolete() == null) {
            return null;
        }
        return "the log ends at index " + (newest().nextIndex() - 1)
                + " and is missing the committed entry "
                + place(hint.index(), hint.term())
                + "; either an older copy of the log was restored, or the disk lost the last"
                + " entries";
    }

    /** Returns the newest stored configuration, or null if there is none. */
    @Nullable
    public Configuration configuration() {
        if (!configurations.isEmpty()) {
            return ConfigurationCodec.decode(configurations.getLast().payload());
        }
        return snapshot == null ? null : snapshot.configuration();
    }

    /**
     * Removes torn writes and leftover files, and makes the recovered log durable.
     *
     * <p>To replace its log with a snapshot, a node creates a new segment and then deletes the old
     * segments. A crash between these two steps leaves the old segments behind. This method fsyncs
     * the directory before it deletes them, so that the new segment is durable first.
     *
     * <p>The last fsync mark and the records after it are rewritten unchanged. After a failed
     * fsync, these bytes may exist only in the page cache, in pages that the kernel considers
     * clean. Another fsync would skip those pages unless they are written again.
     */
    public List<Segment> repair(List<String> notes) {
        disk.fsyncDirectory(DirectoryLayout.LOG);
        for (Defect defect : unfinished) {
            notes.add(defect + "; removed");
            if (defect.kind() == Kind.LEFTOVER && defect.offset() == 0) {
                disk.delete(defect.file());
            } else {
                cut(defect.file(), defect.offset());
            }
        }
        Segment newest = newest();
        long toRewrite = newest.tail() - lastMarkOffset;
        ByteBuffer copy = ByteBuffer.allocate((int) Math.min(COPY_BYTES, toRewrite));
        for (long at = lastMarkOffset; at < newest.tail(); at += COPY_BYTES) {
            copy.clear().limit((int) Math.min(COPY_BYTES, newest.tail() - at));
            disk.read(newest.file(), at, copy);
            disk.write(newest.file(), at, copy.flip());
        }
        disk.fsync(newest.file());
        disk.fsyncDirectory(DirectoryLayout.LOG);
        CoveredGap.forget(disk);
        return segments;
    }

    /** Shortens a segment. Only the caller may fsync the newest, once it has rewritten its end. */
    private void cut(String file, long size) {
        disk.truncate(file, size);
        if (!file.equals(newest().file())) {
            disk.fsync(file);
        }
        segments.stream()
                .filter(segment -> segment.file().equals(file))
                .forEach(segment -> segment.allocate(size));
    }

    public LogSummary summary() {
        Segment newest = newest();
        return new LogSummary(
                segments.getFirst().firstIndex(),
                segments.getFirst().header().previousTerm(),
                newest.nextIndex() - 1,
                newest.chain(),
                clusterTimeMs,
                List.copyOf(terms),
                List.copyOf(configurations),
                committed);
    }

    /**
     * Returns the term of the last entry. For an empty log, returns the term of the entry just
     * before the log's first index.
     */
    public long lastTerm() {
        return newest().term();
    }

    private Segment newest() {
        return segments.getLast();
    }

    @Override
    public void segment(SegmentHeader header, long bytes) {
        segments.add(new Segment(header, bytes, new SegmentWatch(disk, header.file())));
        lastMarkOffset = SegmentHeader.BYTES;
    }

    @Override
    public void record(Entry entry, long position) {
        newest().add(entry, position);
        clusterTimeMs = entry.clusterTimeMs();
        if (snapshot != null && entry.index() == snapshot.index()) {
            termAtSnapshot = entry.term();
        }
        if (hint.isOf(entry)) {
            committed = entry.index();
        }
        if (terms.isEmpty() || terms.getLast().term() != entry.term()) {
            terms.add(new TermStart(entry.index(), entry.term()));
        }
        if (entry.type() == EntryType.CONFIGURATION) {
            configurations.add(SegmentScanner.copy(entry));
        }
    }

    @Override
    public void mark(FsyncMark mark, long position) {
        lastMarkOffset = position;
    }

    @Override
    public void end(long position) {
        newest().extendTail(position);
    }

    @Override
    public void defect(Defect defect) {
        if (defect.kind() == Kind.DAMAGE || defect.kind() == Kind.FOREIGN) {
            throw defect.failure();
        }
        unfinished.add(defect);
    }
}
