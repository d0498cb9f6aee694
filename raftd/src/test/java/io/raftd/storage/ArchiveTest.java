package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.raftd.acceptance.Case;
import io.raftd.node.port.Archive;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.HardState;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.archive.Retention;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.file.DiskSurvey;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the archive on a real directory that has been through two compactions. */
class ArchiveTest {
    private static final long DAY = 86_400_000;

    @TempDir
    Path data;

    private final List<Entry> log = new ArrayList<>(List.of(GENESIS));
    private DataDirectory storage;
    private Archive archive;

    private DataDirectory.Opened open(Retention retention) throws IOException {
        return DataDirectories.open(
                DiskFiles.open(data, nanos -> {}),
                "n1",
                new DataDirectory.Options(64 << 10, retention),
                TestRecords.ids(1));
    }

    @BeforeEach
    void compactTwice() throws IOException {
        storage = open(new Retention(Duration.ofDays(1), 1 << 20)).storage();
        archive = storage.archive();
        storage.form(CLUSTER, GENESIS);
        for (int round = 0; round < 2; round++) {
            List<Entry> more = TestRecords.entries(last(log), 1, 30, 10_000);
            storage.persist(TestRecords.write(new HardState(1, null), more));
            log.addAll(more);
            storage.snapshots().write(PeerSnapshot.point(last(log)), BlobMachine.after(last(log)));
            storage.snapshots().retain(List.of());
            storage.compact(last(log).index() + 1);
        }
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private List<Path> archived() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("archive"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void readsEveryEntryAndSnapshotInAnyOrder() throws IOException {
        Archive.Retained retained = archive.retained(61);
        assertThat(retained.bases()).extracting(Archive.Base::index).containsExactly(0L, 31L, 61L);
        assertThat(archive.snapshot(31, 0, 1 << 20))
                .isEqualTo(PeerSnapshot.after(log.get(30)).bytes());
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            int from = 1 + random.nextInt(61);
            List<Entry> read = archive.entries(from, 61, random.nextInt(50_000));
            assertThat(read).isNotEmpty().isEqualTo(log.subList(from - 1, from - 1 + read.size()));
        }
    }

    @Test
    void listsTheFilesOnceForManyPages() throws IOException {
        AtomicInteger listings = new AtomicInteger();
        storage.close();
        try (DataFiles files = DiskFiles.open(data, nanos -> {})) {
            Archive counted = new ArchiveDirectory(countingListings(files, listings));
            counted.entries(1, 61, 0);
            int first = listings.get();
            for (int i = 2; i <= 50; i++) {
                assertThat(counted.snapshot(31, i, 1)).hasSize(1);
                assertThat(counted.entries(i, 61, 0)).containsExactly(log.get(i - 1));
            }
            assertThat(listings).hasValue(first);
        }
        storage = open(Retention.NONE).storage();
    }

    private static DataFiles countingListings(DataFiles files, AtomicInteger listings) {
        return (DataFiles) Proxy.newProxyInstance(
                DataFiles.class.getClassLoader(),
                new Class<?>[] {DataFiles.class},
                (proxy, method, arguments) -> {
                    listings.addAndGet(method.getName().equals("list") ? 1 : 0);
                    Object result = method.invoke(files, arguments);
                    return result instanceof DataFiles other
                            ? countingListings(other, listings)
                            : result;
                });
    }

    @Test
    void findsFilesThatHaveMovedBetweenTwoPages() throws IOException {
        List<Entry> more = TestRecords.entries(last(log), 1, 30, 10_000);
        storage.persist(TestRecords.write(more));
        assertThat(archive.entries(62, 91, 0)).containsExactly(more.get(0));
        storage.snapshots().write(PeerSnapshot.point(last(more)), BlobMachine.after(last(more)));
        storage.snapshots().retain(List.of());
        storage.compact(last(more).index() + 1);

        assertThat(archive.entries(63, 91, 0)).containsExactly(more.get(1));
        assertThat(((ArchiveDirectory) archive).takeUnreadableSegment()).isEmpty();
        assertThat(archive.snapshot(61, 0, 1)).hasSize(1);
        assertThat(archive.snapshot(91, 0, 1)).hasSize(1);
    }

    @Test
    void readsTheEntriesThatHaveReplacedUncommittedOnes() throws IOException {
        storage.persist(TestRecords.write(TestRecords.entries(last(log), 1, 30, 10_000)));
        archive.entries(61, 61, 0);
        List<Entry> others = TestRecords.entries(last(log), 2, 30, 25_000);
        storage.persist(TestRecords.write(new HardState(2, null), others));
        for (Entry entry : others) {
            assertThat(archive.entries(entry.index(), 91, 1 << 20)).startsWith(entry);
        }
    }

    @Case("S25/archive")
    @Test
    void neverReadsPastTheCommittedIndex() throws IOException {
        storage.persist(TestRecords.write(TestRecords.entries(last(log), 1, 2, 10)));
        assertThat(archive.entries(61, 61, 1 << 20)).containsExactly(last(log));
        assertThatThrownBy(() -> archive.entries(62, 61, 1 << 20))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Case("S25/archive")
    @Test
    void aMissingSegmentEndsTheRetentionAndFreesWhatPrecedesIt() throws IOException {
        List<Path> before = archived();
        Files.delete(before.get(2));
        assertThat(archive.retained(61).bases())
                .extracting(Archive.Base::index)
                .containsExactly(31L, 61L);
        archive.prune(0);
        assertThat(archived()).doesNotContain(before.get(0), before.get(1)).isNotEmpty();
        assertThat(archive.entries(32, 32, 0)).containsExactly(log.get(31));
    }

    @Test
    void damageFailsTheReadButNotTheNode() throws IOException {
        Path segment = damageASegment();
        long first = Long.parseLong(segment.getFileName().toString().substring(0, 20));
        assertThatThrownBy(() -> archive.entries(first, 61, 0)).isInstanceOf(StorageFailure.class);

        storage.persist(TestRecords.write(TestRecords.entries(last(log), 1, 1, 10)));
        storage.close();
        DataDirectory.Opened again = open(Retention.NONE);
        storage = again.storage();
        assertThat(again.notes()).isEmpty();
        assertThat(again.recovered().log().lastIndex()).isEqualTo(62);
    }

    @Test
    void listsWhereTheClockWasSetAndContinuesAsTheLogGrows() throws IOException {
        assertThat(archive.clockRuns(archive.retained(61)))
                .extracting(Archive.ClockRun::firstIndex, Archive.ClockRun::lastIndex)
                .containsExactly(tuple(1L, 61L));
        Entry last = last(log);
        Entry.Place earlier =
                new Entry.Place(62, 1, last.crc(), last.clusterTimeMs(), last.wallTimeMs() - 5);
        storage.persist(
                TestRecords.write(List.of(Entry.encode(EntryType.NOOP, earlier, new byte[0]))));
        assertThat(archive.clockRuns(archive.retained(61))).hasSize(1);
        assertThat(archive.clockRuns(archive.retained(62)))
                .extracting(Archive.ClockRun::lastIndex, Archive.ClockRun::stepMs)
                .containsExactly(tuple(61L, 0L), tuple(62L, -5L));
    }

    @Test
    void theClockRunsBeginAfterADamagedSegment() throws IOException {
        long next = Long.parseLong(damageASegment().getFileName().toString().substring(21, 41)) + 1;
        assertThat(archive.clockRuns(archive.retained(61)))
                .extracting(Archive.ClockRun::firstIndex, Archive.ClockRun::lastIndex)
                .containsExactly(tuple(next, 61L));
    }

    private Path damageASegment() throws IOException {
        Path segment = archived().get(1);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[5000] ^= 1;
        return Files.write(segment, bytes);
    }

    @Test
    void aReplayPinsItsFilesWhileItReads() throws IOException {
        long now = 2 * DAY + last(log).wallTimeMs();
        archive.snapshot(31, 0, 10);
        archive.prune(now);
        assertThat(archive.entries(32, 32, 0)).containsExactly(log.get(31));
        archive.prune(now + 50_000);
        archive.prune(now + 100_000);
        assertThat(archive.retained(61).bases())
                .extracting(Archive.Base::index)
                .containsExactly(31L, 61L);
        archive.prune(now + 120_000);
        assertThat(archived()).isEmpty();
    }

    @Test
    void aPinEndsAfterAnHourOfReading() throws IOException {
        long now = 2 * DAY + last(log).wallTimeMs();
        for (int minute = 0; minute <= 61; minute++) {
            archive.snapshot(31, 0, 10);
            archive.prune(now + minute * 60_000L);
        }
        assertThat(archived()).isEmpty();
    }

    @Test
    void aPinLastsWhileItsReaderGetsFurther() throws IOException {
        long now = 2 * DAY + last(log).wallTimeMs();
        for (int minute = 0; minute <= 90; minute++) {
            assertThat(archive.snapshot(31, minute, 1)).hasSize(1);
            archive.prune(now + minute * 60_000L);
        }
    }

    @Test
    void oldFilesGoAndTheirSpaceWithThem() throws IOException {
        archive.prune(2 * DAY + PeerSnapshot.point(last(log)).wallTimeMs());
        assertThat(archived()).isEmpty();
        assertThat(archive.retained(61).bases())
                .extracting(Archive.Base::index)
                .containsExactly(61L);
        assertNoArchivedFileIsOpen();
    }

    @Test
    void snapshotThatAStartHasLoadedGivesUpItsSpace() throws IOException {
        storage.close();
        DataDirectory.Opened opened = open(new Retention(Duration.ofDays(1), 1 << 20));
        storage = opened.storage();
        opened.restore(BlobMachine.after(GENESIS));
        List<Entry> more = TestRecords.entries(last(log), 1, 30, 10_000);
        storage.persist(TestRecords.write(new HardState(1, null), more));
        storage.snapshots().write(PeerSnapshot.point(last(more)), BlobMachine.after(last(more)));
        storage.snapshots().retain(List.of());
        storage.compact(last(more).index() + 1);

        storage.archive().prune(2 * DAY + last(more).wallTimeMs());

        assertThat(archived()).isEmpty();
        assertNoArchivedFileIsOpen();
    }

    private void assertNoArchivedFileIsOpen() throws IOException {
        Path descriptors = Path.of("/proc/self/fd");
        try (Stream<Path> open =
                Files.exists(descriptors) ? Files.list(descriptors) : Stream.empty()) {
            assertThat(open.map(ArchiveTest::target))
                    .noneMatch(file -> file.startsWith(data + "/archive/"));
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    @Test
    void compactionDeletesWhatItCannotArchive() throws IOException {
        for (Path file : archived()) {
            Files.delete(file);
        }
        Files.delete(data.resolve("archive"));
        Files.createFile(data.resolve("archive"));
        List<Entry> more = TestRecords.entries(last(log), 1, 30, 10_000);
        storage.persist(TestRecords.write(more));
        storage.snapshots().write(PeerSnapshot.point(last(more)), BlobMachine.after(last(more)));
        storage.snapshots().retain(List.of());
        storage.compact(last(more).index() + 1);
        assertThat(data.resolve("log").toFile().list()).hasSize(1);
        assertThat(data.resolve("snapshots").toFile().list()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "snapshots", "archive", "history"})
    void reportsAFolderFromWhichNothingCanBeArchived(String mounted) throws IOException {
        CrashableFiles files = new TestDirectory().files;
        files.mount(mounted);
        for (Retention kept : List.of(Retention.NONE, new Retention(Duration.ofDays(1), 1 << 20))) {
            Archive apart = new ArchiveDirectory(files, kept, new DiskSurvey(), () -> false);
            apart.prune(0);
            assertThat(requireNonNull(apart.usage()).mountedApart())
                    .isEqualTo(kept.isOn() && !mounted.equals("history"));
        }
    }
}
