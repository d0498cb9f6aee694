package io.raftd.storage;

import io.raftd.raft.Configuration;
import io.raftd.raft.ConfigurationCodec;
import io.raftd.raft.Entry;
import io.raftd.raft.EntryType;
import io.raftd.raft.LogSummary;
import io.raftd.raft.LogSummary.TermStart;
import io.raftd.raft.SnapshotPoint;
import io.raftd.storage.Defect.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds again the log that a directory holds, refuses it when it is damaged, and removes what a
 * crash left half done.
 */
final class LogRecovery implements LogVisitor {
    private static final int COPY_BYTES = 256 << 10;

    private final FailStopFiles disk;
    private final @Nullable SnapshotPoint snapshot;
    private final CommitHint hint;
    private final List<Segment> segments = new ArrayList<>();
    private final List<TermStart> terms = new ArrayList<>();
    private final List<Entry> configurations = new ArrayList<>();
    private final List<Defect> unfinished = new ArrayList<>();
    private long clusterTimeMs;

    /** Of the entry where the snapshot stands; -1 when the log does not hold it. */
    private long termAtSnapshot = -1;

    /**
     * In the newest segment, where the last mark begins. All before it is durable; the mark itself
     * may have been written by an fsync that failed.
     */
    private long vouchedTo;

    /** All up to here is committed, as far as the hint is right about an entry that is here. */
    private long committed;

    private LogRecovery(FailStopFiles disk, @Nullable SnapshotPoint snapshot, CommitHint hint) {
        this.disk = disk;
        this.snapshot = snapshot;
        this.hint = hint;
        this.clusterTimeMs = snapshot == null ? 0 : snapshot.clusterTimeMs();
    }

    /**
     * Reads all of the log and changes nothing. Throws StorageFailure at the first damage.
     *
     * @param snapshot the newest one, null when there is none
     */
    static LogRecovery read(
            FailStopFiles disk, UUID cluster, @Nullable SnapshotPoint snapshot, CommitHint hint) {
        LogRecovery recovery = new LogRecovery(disk, snapshot, hint);
        LogScan.run(disk, LogStart.of(cluster, snapshot), recovery);
        if (recovery.segments.isEmpty()) {
            throw Defect.damage(SegmentedLog.DIRECTORY, 0, "the log has no segment")
                    .failure();
        }
        if (recovery.hasLostGenesis()) {
            String reason =
                    "the log has no entry, not even the one with which its cluster was born";
            throw Defect.damage(recovery.newest().file(), 0, reason).failure();
        }
        return recovery;
    }

    /** The log of a node that was there at its cluster's birth has never been empty. */
    private boolean hasLostGenesis() {
        SegmentHeader oldest = segments.get(0).header();
        return terms.isEmpty() && oldest.firstIndex() == 1 && !oldest.anew();
    }

    /**
     * Why the log is of no use any more, null when it is: the snapshot was taken in from another
     * node, or of entries that were not yet durable here, and a crash came before the log had
     * followed. All that it lacks, or has otherwise, the snapshot covers.
     */
    @Nullable
    String obsolete() {
        if (snapshot == null
                || termAtSnapshot == snapshot.term()
                || segments.get(0).firstIndex() == snapshot.index() + 1) {
            return null;
        }
        long last = newest().nextIndex() - 1;
        return last < snapshot.index()
                ? "ends with index " + last + ", before snapshot " + place(snapshot)
                : "has term " + termAtSnapshot + " at snapshot " + place(snapshot);
    }

    private static String place(SnapshotPoint point) {
        return place(point.index(), point.term());
    }

    private static String place(long index, long term) {
        return "(" + index + "," + term + ")";
    }

    /**
     * What shows that the log has lost entries that this node had acknowledged, null when nothing
     * does: the hint names a committed entry that neither the log nor the snapshot has. An older
     * copy of the log was put back, or the disk has not kept what it reported as durable.
     */
    @Nullable
    String loss() {
        long covered = snapshot == null ? 0 : snapshot.index();
        if (hint.index() <= covered || committed == hint.index() && obsolete() == null) {
            return null;
        }
        return "ends with index " + (newest().nextIndex() - 1) + " and lacks the committed entry "
                + place(hint.index(), hint.term())
                + ", which was here: it is an older copy, or the disk has lost the end";
    }

    /** The newest configuration that is stored, null when there is none. */
    @Nullable
    Configuration configuration() {
        if (!configurations.isEmpty()) {
            return ConfigurationCodec.decode(
                    configurations.get(configurations.size() - 1).payload());
        }
        return snapshot == null ? null : snapshot.configuration();
    }

    /**
     * Makes what was read durable, and the disk equal to it. The last mark and the records after it
     * are written again, as they are: after a failed fsync they may be in the page cache only, and
     * marked clean. Names become durable before others are taken away for them.
     */
    List<Segment> repair(List<String> notes) {
        disk.fsyncDirectory(SegmentedLog.DIRECTORY);
        for (Defect defect : unfinished) {
            notes.add(defect + "; removed");
            if (defect.kind() == Kind.LEFTOVER) {
                disk.delete(defect.file());
            } else {
                disk.truncate(defect.file(), defect.offset());
                newest().allocate(defect.offset());
            }
        }
        Segment newest = newest();
        long unvouched = newest.tail() - vouchedTo;
        ByteBuffer copy = ByteBuffer.allocate((int) Math.min(COPY_BYTES, unvouched));
        for (long at = vouchedTo; at < newest.tail(); at += COPY_BYTES) {
            copy.clear().limit((int) Math.min(COPY_BYTES, newest.tail() - at));
            disk.read(newest.file(), at, copy);
            disk.write(newest.file(), at, copy.flip());
        }
        disk.fsync(newest.file());
        disk.fsyncDirectory(SegmentedLog.DIRECTORY);
        return segments;
    }

    LogSummary summary() {
        Segment newest = newest();
        return new LogSummary(
                segments.get(0).firstIndex(),
                segments.get(0).header().previousTerm(),
                newest.nextIndex() - 1,
                newest.chain(),
                clusterTimeMs,
                List.copyOf(terms),
                List.copyOf(configurations),
                committed);
    }

    /** Of the last entry, be it stored or the one before an empty log. */
    long lastTerm() {
        return newest().term();
    }

    private Segment newest() {
        return segments.get(segments.size() - 1);
    }

    @Override
    public void segment(SegmentHeader header, long bytes) {
        segments.add(new Segment(header, bytes));
        vouchedTo = SegmentHeader.BYTES;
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
        if (terms.isEmpty() || terms.get(terms.size() - 1).term() != entry.term()) {
            terms.add(new TermStart(entry.index(), entry.term()));
        }
        if (entry.type() == EntryType.CONFIGURATION) {
            configurations.add(SegmentScanner.copy(entry));
        }
    }

    @Override
    public void mark(FsyncMark mark, long position) {
        vouchedTo = position;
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
