package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.N2;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static io.raftd.storage.TestRecords.write;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.LogSummary.TermStart;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests log compaction and log reset. Compaction deletes the log files (segments) that a snapshot
 * covers. A reset replaces the log with an empty log that starts after a snapshot. Further tests
 * check the storage of a joining node and of a removed node.
 */
class CompactionTest {
    private final TestDirectory d = new TestDirectory();

    /** Writes entries 1 to 13 into five segments that start at 1, 4, 7, 10 and 13. */
    private void fill() {
        d.append(2, 30_000)
                .append(3, 20_000)
                .append(3, 20_000)
                .append(3, 20_000)
                .append(1, 20_000);
        assertThat(segments()).containsExactly(1L, 4L, 7L, 10L, 13L);
    }

    private List<Long> segments() {
        return d.files.list("log").stream()
                .map(DirectoryLayout::firstIndexOfSegment)
                .toList();
    }

    private Entry entry(long index) {
        return d.log.get((int) index - 1);
    }

    private Snapshot snapshot(long index) throws IOException {
        return d.storage()
                .snapshots()
                .write(PeerSnapshot.point(entry(index)), BlobMachine.after(entry(index)));
    }

    private Snapshot installed(Entry lastIncluded) throws IOException {
        PeerSnapshot taken = PeerSnapshot.after(lastIncluded);
        d.storage().snapshots().stage(taken.snapshot(), 0, taken.bytes());
        assertThat(d.storage()
                        .snapshots()
                        .install(taken.snapshot(), new BlobMachine(new byte[0]), false))
                .isTrue();
        return taken.snapshot();
    }

    private static List<Entry> all(Opened opened) {
        LogSummary log = opened.recovered().log();
        return opened.storage().read(log.firstIndex(), Integer.MAX_VALUE);
    }

    @Test
    void compactionDeletesOnlyWholeSegments() throws IOException {
        fill();
        snapshot(12);
        long[] firsts = {1, 1, 1, 1, 4, 4, 4, 7, 7, 7, 10, 10, 10, 13};
        for (int compacted = 1; compacted <= 13; compacted++) {
            d.storage().compact(compacted);
            long first = firsts[compacted];
            assertThat(segments()).first().isEqualTo(first);
            for (long from = first; from <= 13; from++) {
                assertThat(d.storage().read(from, Integer.MAX_VALUE))
                        .isEqualTo(d.log.subList((int) from - 1, 13));
            }
            assertThatThrownBy(() -> d.storage().read(first - 1, 1))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("index %d is outside the log's range %d to 13", first - 1, first);
            assertThat(open(d.files.powerLost()).recovered().log())
                    .isEqualTo(new LogSummary(
                            first,
                            first == 1 ? 0 : 1,
                            13,
                            entry(13).crc(),
                            entry(13).clusterTimeMs(),
                            first == 1
                                    ? List.of(new TermStart(1, 0), new TermStart(2, 1))
                                    : List.of(new TermStart(first, 1)),
                            first == 1 ? List.of(GENESIS) : List.of()));
        }
        d.append(9, 20_000);
        assertThat(segments()).containsExactly(13L, 16L, 19L, 22L);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log.subList(12, 22));
    }

    @Test
    void compactionKeepsActiveSegment() throws IOException {
        fill();
        snapshot(13);
        d.storage().compact(14);
        assertThat(segments()).containsExactly(13L);
        assertThat(requireNonNull(d.storage().stats()).sealed()).isEmpty();
        d.append(1, 10);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log.subList(12, 14));
    }

    @Test
    void rejectsCompactionPastNewestSnapshot() throws IOException {
        fill();
        assertThatThrownBy(() -> d.storage().compact(2))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("index 1 is after the newest stored snapshot, which ends at index 0");
        d.storage().compact(1);
        snapshot(8);
        d.storage().compact(9);
        assertThatThrownBy(() -> d.storage().compact(10)).isInstanceOf(IllegalStateException.class);
        assertThat(segments()).first().isEqualTo(7L);
        Opened again = open(d.files.powerLost());
        assertThatThrownBy(() -> again.storage().compact(10))
                .isInstanceOf(IllegalStateException.class);
        again.storage().compact(9);
    }

    @Test
    void compactedLogCanBeTruncatedAndAppendedTo() throws IOException {
        fill();
        snapshot(6);
        d.storage().compact(7);
        List<Entry> other = entries(entry(7), 2, 6, 20_000);
        d.storage().persist(write(new HardState(2, null), other));
        List<Entry> expected = new ArrayList<>(List.of(entry(7)));
        expected.addAll(other);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(expected);
        List<Entry> third = entries(entry(6), 2, 2, 10);
        d.storage().persist(write(third));
        assertThat(all(open(d.files.powerLost()))).isEqualTo(third);
        assertThatThrownBy(() -> d.storage().persist(write(List.of(entry(6)))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cannot truncate the log from index 6, because the entries"
                        + " before index 7 must be kept");
    }

    private static void assertReset(Opened opened, Snapshot snapshot) {
        assertThat(opened.recovered().snapshot()).isEqualTo(snapshot);
        assertThat(opened.recovered().log())
                .isEqualTo(new LogSummary(
                        snapshot.index() + 1,
                        snapshot.term(),
                        snapshot.index(),
                        snapshot.point().chain(),
                        snapshot.point().clusterTimeMs(),
                        List.of(),
                        List.of()));
        assertThatThrownBy(() -> opened.storage().read(snapshot.index() + 1, 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /**
     * Varies the snapshot's index: past the end of the log, at the end, inside a segment, at a
     * segment boundary, and at the start of the log.
     */
    @Test
    void resetStartsEmptyLogAfterSnapshot() throws IOException {
        for (int common : new int[] {13, 12, 9, 8, 6, 1}) {
            for (int ahead : new int[] {1, 2, 20}) {
                CompactionTest t = new CompactionTest();
                t.fill();
                List<Entry> theirs = entries(t.entry(common), 3, ahead + 3, 50);
                Snapshot snapshot = t.installed(theirs.get(ahead - 1));
                t.d.storage()
                        .persist(List.of(new Write(1, new HardState(3, N2), snapshot, List.of())));
                Opened opened = open(t.d.files.powerLost());
                assertThat(opened.notes()).isEmpty();
                assertThat(opened.recovered().hardState()).isEqualTo(new HardState(3, N2));
                assertReset(opened, snapshot);
                List<Entry> more = theirs.subList(ahead, ahead + 3);
                t.d.storage().persist(write(more));
                t.d.storage().idle();
                assertThat(t.d.storage().read(snapshot.index() + 1, 1 << 20)).isEqualTo(more);
                assertThat(all(open(t.d.files.powerLost()))).isEqualTo(more);
                assertThat(t.segments()).containsExactly(snapshot.index() + 1);
            }
        }
    }

    @Test
    void resetSkipsEarlierEntriesOfSameBatch() throws IOException {
        List<Entry> before = entries(GENESIS, 1, 3, 1_000);
        List<Entry> theirs = entries(GENESIS, 2, 30, 100);
        Snapshot snapshot = installed(theirs.get(19));
        List<String> written = new ArrayList<>();
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.WRITE) {
                written.add(file);
            }
        });
        d.storage()
                .persist(List.of(
                        new Write(1, null, null, before),
                        new Write(2, new HardState(2, null), null, theirs.subList(0, 5)),
                        new Write(3, null, snapshot, theirs.subList(20, 22)),
                        new Write(4, new HardState(2, N1), null, theirs.subList(22, 30))));
        assertThat(written).doesNotContain(FIRST).startsWith(HardStateFile.NAME);
        Opened opened = open(d.files.powerLost());
        assertThat(all(opened)).isEqualTo(theirs.subList(20, 30));
        assertThat(opened.recovered().log().previousTerm()).isEqualTo(2);
        assertThat(opened.recovered().hardState()).isEqualTo(new HardState(2, N1));
    }

    @Test
    void logCanBeResetTwiceButNotBackwards() throws IOException {
        List<Entry> theirs = entries(GENESIS, 1, 60, 100);
        Snapshot first = installed(theirs.get(19));
        Snapshot second = installed(theirs.get(39));
        d.storage().persist(List.of(new Write(1, null, first, theirs.subList(20, 25))));
        d.storage().persist(List.of(new Write(2, null, second, theirs.subList(40, 45))));
        assertThat(all(open(d.files.powerLost()))).isEqualTo(theirs.subList(40, 45));
        d.storage().snapshots().retain(List.of());
        d.storage().persist(write(theirs.subList(45, 60)));
        assertThat(all(open(d.files.powerLost()))).isEqualTo(theirs.subList(40, 60));
        assertThatThrownBy(() -> d.storage().persist(List.of(new Write(3, null, first, List.of()))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a log that begins with index 42 cannot restart at 22");
    }

    @Test
    void allEntriesAfterResetCanBeReplaced() throws IOException {
        List<Entry> theirs = entries(GENESIS, 1, 30, 100);
        Snapshot snapshot = installed(theirs.get(19));
        d.storage().persist(List.of(new Write(1, null, snapshot, theirs.subList(20, 25))));
        d.storage().idle();
        List<Entry> other = entries(theirs.get(19), 2, 2, 10);
        d.storage().persist(write(new HardState(2, null), other));
        assertThat(all(open(d.files.powerLost()))).isEqualTo(other);
    }

    @Test
    void resetRequiresStoredSnapshotAndTerm() throws IOException {
        PeerSnapshot taken = PeerSnapshot.after(last(entries(GENESIS, 1, 9, 10)));
        assertThatThrownBy(() -> d.storage()
                        .persist(List.of(new Write(1, null, taken.snapshot(), List.of()))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("snapshot (10,1) is after the newest stored snapshot, which"
                        + " ends at index 0");
        Snapshot later = installed(last(entries(GENESIS, 5, 9, 10)));
        assertThatThrownBy(() -> d.storage().persist(List.of(new Write(1, null, later, List.of()))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("snapshot (10,5) has term 5, which exceeds the stored term 1");
    }

    @Test
    void joiningNodeStartsWithEmptyLog() {
        CrashableFiles files = new CrashableFiles();
        DataDirectory storage = open(files).storage();
        storage.form(CLUSTER, null);
        Opened opened = open(files.powerLost());
        assertThat(opened.notes()).isEmpty();
        assertThat(opened.recovered().cluster()).isEqualTo(CLUSTER);
        assertThat(opened.recovered().log()).isEqualTo(LogSummary.empty(Entry.chainSeed(CLUSTER)));
        storage.idle();
        List<Entry> more = new ArrayList<>(List.of(GENESIS));
        more.addAll(entries(GENESIS, 1, 5, 40_000));
        storage.persist(write(new HardState(1, null), more));
        assertThat(all(open(files.powerLost()))).isEqualTo(more);
        assertThatThrownBy(() -> storage.persist(write(List.of(GENESIS))))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void joiningNodeCanStartFromSnapshot() throws IOException {
        CrashableFiles files = new CrashableFiles();
        DataDirectory storage = open(files).storage();
        storage.form(CLUSTER, null);
        List<Entry> theirs = entries(GENESIS, 1, 30, 100);
        PeerSnapshot taken = PeerSnapshot.after(theirs.get(19));
        storage.snapshots().stage(taken.snapshot(), 0, taken.bytes());
        storage.snapshots().install(taken.snapshot(), new BlobMachine(new byte[0]), false);
        storage.persist(List.of(
                new Write(1, new HardState(1, null), taken.snapshot(), theirs.subList(20, 30))));
        assertThat(all(open(files.powerLost()))).isEqualTo(theirs.subList(20, 30));
    }

    @Test
    void removedReplicaRefusesToOpen() {
        d.append(3, 100);
        d.storage().retire();
        CrashableFiles image = d.files.powerLost();
        assertThat(refused(image).kind()).isEqualTo(Kind.REMOVED);
        assertThat(refused(image))
                .hasMessageStartingWith("n1/")
                .hasMessageContaining(" was removed from cluster " + CLUSTER + "; next: to add it"
                        + " again, empty the data directory and start the node")
                .hasMessageContaining("raftctl member add");
        assertThat(image.list("log")).hasSize(1);
        assertThatThrownBy(() -> open(new CrashableFiles()).storage().retire())
                .isInstanceOf(IllegalStateException.class);
    }
}
