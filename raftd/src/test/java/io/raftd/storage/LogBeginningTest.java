package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.Defect;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how recovery compares the log with the newest snapshot. Recovery must keep a matching log
 * and reject a damaged log. A crash can also leave a log that the snapshot has made obsolete.
 * Recovery must then reset the log: it discards all entries and continues after the snapshot's
 * index.
 */
class LogBeginningTest {
    private static final String SEVENTH = "log/00000000000000000007.log";

    private final TestDirectory d = new TestDirectory();

    /** Writes entries 1 to 13 into five segments that start at 1, 4, 7, 10 and 13. */
    @BeforeEach
    void fill() {
        d.append(2, 30_000)
                .append(3, 20_000)
                .append(3, 20_000)
                .append(3, 20_000)
                .append(1, 20_000)
                .idle();
        assertThat(d.files.list("log")).hasSize(5).contains(SEVENTH.substring(4));
    }

    private Entry entry(long index) {
        return d.log.get((int) index - 1);
    }

    private CrashableFiles changed(Consumer<CrashableFiles> change) {
        CrashableFiles image = d.files.powerLost();
        change.accept(image);
        return image;
    }

    private static void put(CrashableFiles image, PeerSnapshot taken) {
        image.put(taken.file(), taken.bytes());
    }

    private static void remove(CrashableFiles image, int... firsts) {
        for (int first : firsts) {
            image.remove("log/%020d.log".formatted(first));
        }
    }

    /** Returns a snapshot with arbitrary metadata, which need not match any entry. */
    private static PeerSnapshot after(long index, long term, int chain, long clusterTimeMs) {
        SnapshotPoint genesis = PeerSnapshot.point(GENESIS);
        return PeerSnapshot.of(
                CLUSTER,
                new SnapshotPoint(index, term, chain, clusterTimeMs, 0, 1, genesis.configuration()),
                BlobMachine.of(index, 100));
    }

    private void assertKept(CrashableFiles image, long first, Snapshot snapshot) {
        Opened opened = open(image);
        assertThat(opened.notes()).isEmpty();
        assertThat(opened.recovered().snapshot()).isEqualTo(snapshot);
        assertThat(opened.recovered().log().firstIndex()).isEqualTo(first);
        assertThat(opened.storage().read(first, Integer.MAX_VALUE))
                .isEqualTo(d.log.subList((int) first - 1, d.log.size()));
    }

    private static void assertReset(CrashableFiles image, Snapshot snapshot, String note) {
        Opened opened = open(image);
        assertThat(opened.notes()).containsExactly(note);
        checkEmpty(opened, snapshot);
        Opened again = open(image.powerLost());
        assertThat(again.notes()).isEmpty();
        assertThat(again.recovered()).isEqualTo(opened.recovered());
    }

    private static void checkEmpty(Opened opened, Snapshot snapshot) {
        SnapshotPoint point = snapshot.point();
        assertThat(opened.recovered().snapshot()).isEqualTo(snapshot);
        assertThat(opened.recovered().log())
                .isEqualTo(new LogSummary(
                        point.index() + 1,
                        point.term(),
                        point.index(),
                        point.chain(),
                        point.clusterTimeMs(),
                        List.of(),
                        List.of()));
    }

    @Test
    void keepsLogThatContainsSnapshotEntry() {
        for (int index = 1; index <= 13; index++) {
            PeerSnapshot taken = PeerSnapshot.after(entry(index));
            assertKept(changed(image -> put(image, taken)), 1, taken.snapshot());
        }
    }

    /** The log may start at any index, provided that no entry after the snapshot is missing. */
    @Test
    void keepsCompactedLogWithoutGap() {
        for (int index = 6; index <= 13; index++) {
            PeerSnapshot taken = PeerSnapshot.after(entry(index));
            CrashableFiles image = changed(files -> {
                put(files, taken);
                remove(files, 1, 4);
            });
            assertKept(image, 7, taken.snapshot());
        }
    }

    @Case("S43")
    @Test
    void rejectsGapBetweenSnapshotAndLog() {
        for (int index = 1; index < 6; index++) {
            PeerSnapshot taken = PeerSnapshot.after(entry(index));
            StorageFailure failure = refused(changed(image -> {
                put(image, taken);
                remove(image, 1, 4);
            }));
            assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
            assertThat(failure)
                    .hasMessageStartingWith(SEVENTH
                            + ": offset 0: the segment begins with index 7, but the preceding"
                            + " entries from index "
                            + (index + 1) + " onwards are missing;")
                    .hasMessageContaining("raftctl log rebuild");
        }
        assertThat(refused(changed(image -> remove(image, 1, 4))))
                .hasMessageStartingWith(SEVENTH
                        + ": offset 0: the segment begins with index 7, but the preceding entries"
                        + " from index 1 onwards are missing");
    }

    @Case("S43")
    @Test
    void rejectsMissingMiddleSegmentsForAnySnapshot() {
        for (int index = 1; index <= 13; index++) {
            PeerSnapshot taken = PeerSnapshot.after(entry(index));
            assertThat(refused(changed(image -> {
                        put(image, taken);
                        remove(image, 4, 7);
                    })))
                    .hasMessageStartingWith(
                            "log/00000000000000000010.log: offset 0: the segment begins with index"
                                    + " 10, but the"
                                    + " preceding entries from index 4 onwards are missing");
        }
    }

    @Case("S43")
    @Test
    void aLogWithoutASegmentIsDamaged() {
        assertThat(refused(changed(image -> {
                    put(image, PeerSnapshot.after(entry(13)));
                    remove(image, 1, 4, 7, 10, 13);
                })))
                .hasMessageStartingWith("log: offset 0: the log has no segment");
    }

    /**
     * A founding member starts with entry 1 in its log. A log can be empty only if the node joined
     * an existing cluster or installed a snapshot.
     */
    @Case("S43")
    @Test
    void aLogWithoutTheFirstEntryIsDamaged() {
        TestDirectory small = new TestDirectory();
        byte[] header = Arrays.copyOf(small.files.bytes(FIRST), SegmentHeader.BYTES);
        small.files.put(FIRST, header);
        assertThat(refused(small.files))
                .hasMessageStartingWith(FIRST + ": offset 0: the log is empty: even");
    }

    /**
     * A crash can leave a log that ends before the snapshot's index. This happens if the node was
     * installing the snapshot, or if the snapshot was fsynced earlier than the entries that it
     * covers.
     */
    @Case("S25")
    @Test
    void resetsLogThatEndsBeforeSnapshot() {
        List<Entry> ahead = entries(entry(13), 1, 30, 10);
        for (int index : new int[] {14, 15, 43}) {
            PeerSnapshot taken = PeerSnapshot.after(ahead.get(index - 14));
            assertReset(
                    changed(image -> put(image, taken)),
                    taken.snapshot(),
                    "log: the log ends at index 13, before snapshot (" + index + ",1); started"
                            + " a new log after the snapshot");
        }
    }

    @Case("S25")
    @Test
    void resetsLogThatConflictsWithSnapshot() {
        for (int index = 2; index <= 13; index++) {
            Entry other = TestRecords.entry(entry(index - 1), 2, new byte[7]);
            PeerSnapshot taken = PeerSnapshot.after(other);
            CrashableFiles image = changed(files -> put(files, taken));
            assertReset(
                    image,
                    taken.snapshot(),
                    "log: the log conflicts with snapshot (" + index + ",2): the entry at that"
                            + " index has term 1; started a new log after the snapshot");
            assertThat(image.list("log")).hasSize(1);
        }
    }

    /**
     * The node crashed after storing the snapshot, but before storing the snapshot's term as its
     * current term. It therefore cannot have voted in that term.
     */
    @Case("S25")
    @Test
    void raisesStoredTermToSnapshotTerm() {
        PeerSnapshot taken = PeerSnapshot.after(last(entries(entry(13), 7, 3, 10)));
        CrashableFiles image = changed(files -> put(files, taken));
        assertThat(open(image).recovered().hardState()).isEqualTo(new HardState(7, null));
        assertThat(open(image.powerLost()).recovered().hardState())
                .isEqualTo(new HardState(7, null));
        PeerSnapshot sameTerm = PeerSnapshot.after(last(entries(entry(13), 1, 3, 10)));
        assertThat(open(changed(files -> put(files, sameTerm))).recovered().hardState())
                .isEqualTo(new HardState(1, N1));
    }

    /** The snapshot's last entry matches the log by index and term, but not by checksum. */
    @Test
    void aSnapshotOfAnotherHistoryIsDamage() {
        for (int index = 2; index <= 13; index++) {
            PeerSnapshot taken = after(index, 1, 0xCAFEBABE, 5);
            StorageFailure failure = refused(changed(image -> put(image, taken)));
            assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
            assertThat(failure)
                    .hasMessageMatching("log/\\d{20}\\.log: offset \\d+: found checksum [0-9a-f]{8}"
                            + " for entry \\("
                            + index + ",1\\), but the snapshot at that index expects cafebabe;.*");
        }
    }

    @Test
    void aHeaderThatContradictsTheSnapshotIsDamage() {
        int chain = entry(6).crc();
        for (PeerSnapshot taken : List.of(after(6, 1, chain + 1, 5), after(6, 2, chain, 5))) {
            assertThat(refused(changed(image -> {
                        put(image, taken);
                        remove(image, 1, 4);
                    })))
                    .hasMessageStartingWith(SEVENTH
                            + ": offset 0: the segment expects the previous record to have"
                            + " checksum %08x and term 1,".formatted(chain));
        }
    }

    /**
     * A segment header holds the checksum of the preceding entry. For the oldest segment, that
     * entry has been deleted, so the checksum cannot be verified. The cluster id in the header must
     * still be checked.
     */
    @Test
    void rejectsOldestSegmentFromAnotherCluster() {
        PeerSnapshot taken = PeerSnapshot.after(entry(9));
        SegmentHeader header = new SegmentHeader(new UUID(7, 7), 7, entry(6).crc(), 1, false, 5);
        StorageFailure failure = refused(changed(image -> {
            put(image, taken);
            remove(image, 1, 4);
            byte[] bytes = image.bytes(SEVENTH);
            System.arraycopy(header.encode(), 0, bytes, 0, SegmentHeader.BYTES);
        }));
        assertThat(failure.kind()).isEqualTo(Kind.FOREIGN);
        assertThat(failure)
                .hasMessageStartingWith(
                        SEVENTH + ": offset 0: the file belongs to cluster" + " 00000000-");
    }

    @Case("S38")
    @Test
    @Tag(Sample.TAG)
    void detectsBitFlipInOldestHeaderOfCompactedLog() {
        PeerSnapshot taken = PeerSnapshot.after(entry(9));
        CrashableFiles compacted = changed(image -> {
            put(image, taken);
            remove(image, 1, 4);
        });
        for (int at = 0; at < SegmentHeader.BYTES + 200; at += Sample.of(7, 1)) {
            CrashableFiles image = compacted.powerLost();
            image.bytes(SEVENTH)[at] ^= 1;
            assertThat(refused(image).kind()).as("offset %d", at).isEqualTo(Kind.CORRUPT);
        }
    }

    /**
     * Simulates a crash in the middle of a log reset. The new segment exists, but some old segments
     * have not been deleted yet.
     */
    @Case("S25")
    @Test
    void removesSegmentsLeftByInterruptedReset() {
        d.storage().persist(TestRecords.write(new HardState(2, null), List.of()));
        Entry other = TestRecords.entry(entry(10), 2, new byte[7]);
        PeerSnapshot taken = PeerSnapshot.after(other);
        SegmentHeader header = new SegmentHeader(CLUSTER, 12, other.crc(), 2, true, 5);
        List<int[]> gone = List.of(
                new int[] {13},
                new int[] {13, 10},
                new int[] {13, 1},
                new int[] {13, 4, 7},
                new int[] {13, 1, 4, 7});
        for (int[] some : gone) {
            CrashableFiles image = changed(files -> {
                put(files, taken);
                remove(files, some);
                files.put(header.file(), header.encode());
            });
            int old = 5 - some.length;
            Opened opened = open(image);
            assertThat(opened.notes())
                    .hasSize(old)
                    .allMatch(note -> note.endsWith(": offset 0: the segment is left over from an"
                            + " old log that was replaced by 00000000000000000012.log; removed"));
            checkEmpty(opened, taken.snapshot());
            Opened again = open(image.powerLost());
            assertThat(again.notes()).isEmpty();
            checkEmpty(again, taken.snapshot());
        }
    }

    /**
     * The reset flag in a segment header says that the log restarts with that segment. A gap before
     * such a segment is tolerated only if it is the newest segment.
     */
    @Case("S43")
    @Test
    void resetFlagInMiddleSegmentDoesNotHideGap() {
        SegmentHeader header = new SegmentHeader(CLUSTER, 7, entry(6).crc(), 1, true, 5);
        assertThat(refused(changed(image -> {
                    put(image, PeerSnapshot.after(entry(6)));
                    remove(image, 4);
                    System.arraycopy(
                            header.encode(), 0, image.bytes(SEVENTH), 0, SegmentHeader.BYTES);
                })))
                .hasMessageStartingWith(SEVENTH
                        + ": offset 0: the segment begins with index 7, but the preceding entries"
                        + " from index 4 onwards are missing");
    }

    @Test
    void inspectionOfCompactedLogReportsSnapshots() throws IOException {
        Snapshot third =
                d.storage().snapshots().write(PeerSnapshot.point(entry(3)), BlobMachine.of(3, 10));
        Snapshot ninth =
                d.storage().snapshots().write(PeerSnapshot.point(entry(9)), BlobMachine.of(9, 10));
        d.storage().compact(10);
        Inspection all = new Inspection(d.files);
        assertThat(all.indexes).containsExactly(10L, 11L, 12L, 13L);
        assertThat(all.defects).isEmpty();
        assertThat(all.inspected.snapshots())
                .containsExactly(
                        new StoredSnapshot(SnapshotHeader.file(3, 1), third.bytes(), third, null),
                        new StoredSnapshot(SnapshotHeader.file(9, 1), ninth.bytes(), ninth, null));
        d.files.bytes(SnapshotHeader.file(3, 1))[100] ^= 1;
        d.files.put(SnapshotHeader.file(11, 1) + ".tmp", new byte[1]);
        Inspection older = new Inspection(d.files);
        assertThat(older.defects).extracting(Defect::kind).containsExactly(Defect.Kind.LEFTOVER);
        assertThat(older.inspected.snapshots().get(0).snapshot()).isNull();
        assertThat(older.inspected.snapshots().get(0).defect())
                .extracting(Defect::file)
                .isEqualTo(SnapshotHeader.file(3, 1));
        d.files.bytes(SnapshotHeader.file(9, 1))[130] ^= 1;
        Inspection newest = new Inspection(d.files);
        assertThat(newest.indexes).containsExactly(10L, 11L, 12L, 13L);
        assertThat(newest.defects)
                .extracting(Defect::kind, Defect::file)
                .containsExactly(
                        tuple(Defect.Kind.LEFTOVER, SnapshotHeader.file(11, 1) + ".tmp"),
                        tuple(Defect.Kind.DAMAGE, SnapshotHeader.file(9, 1)));
    }
}
