package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.fixture.LiveCluster;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.FileCheck.Verdict;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.snapshot.SnapshotHeader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a directory on a real disk notices of other programs, and how it answers. */
class LostFilesTest {
    private static final HardState VOTE = new HardState(1, TestRecords.N1);

    @TempDir
    Path temp;

    private final List<Entry> log = new ArrayList<>(List.of(TestRecords.GENESIS));
    private Path root;
    private Path segment;
    private DataDirectory storage;

    @BeforeEach
    void form() throws IOException {
        root = temp.resolve("data");
        segment = root.resolve(FIRST);
        storage = open().storage();
        storage.form(TestRecords.CLUSTER, TestRecords.GENESIS);
        storage.persist(TestRecords.write(VOTE, List.of()));
        append(5, 100);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private Opened open() throws IOException {
        return DataDirectories.open(
                DiskFiles.open(root, ns -> {}), "n1", TestDirectory.SMALL, UUID::randomUUID);
    }

    private void append(int count, int bytes) {
        List<Entry> more = TestRecords.entries(TestRecords.last(log), 1, count, bytes);
        storage.persist(TestRecords.write(more));
        log.addAll(more);
    }

    private static void shorten(Path file, long by) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(channel.size() - by);
        }
    }

    private void assertRepaired(String loss, int inMemory) throws IOException {
        assertThat(storage.checkFiles().losses()).containsExactly(loss);
        assertThat(storage.rewrite(TestRecords.tail(log, inMemory), 1)).isEqualTo(1);
        append(1, 10);
        assertThat(storage.checkFiles().verdict()).isEqualTo(Verdict.INTACT);
        storage.close();
        Opened again = open();
        storage = again.storage();
        assertThat(TestDirectory.all(again)).isEqualTo(log);
    }

    @Case("S60")
    @Test
    void noticesACutThatTheNextWriteHasHidden() throws IOException {
        storage.checkFiles();
        append(1, 20_000);
        shorten(segment, 3);
        append(1, 20_000);
        assertRepaired(FIRST + " was truncated or overwritten", log.size());
    }

    @Case("S60")
    @Test
    void noticesAnOlderCopyInTheSameFile() throws IOException {
        byte[] older = Files.readAllBytes(segment);
        append(1, 10);
        storage.checkFiles();
        Files.write(segment, older);
        assertRepaired(FIRST + " was truncated or overwritten", log.size());
    }

    @Case("S60")
    @Test
    void noticesACopyThatHasTakenTheNameAndSetsTheOriginalAside() throws IOException {
        Files.copy(Files.move(segment, Path.of(segment + ".1")), segment);
        assertRepaired(FIRST + " was replaced", log.size());
        assertThat(root.resolve("damaged/" + segment.getFileName() + ".1")).exists();
    }

    @Case("S60")
    @Test
    void readsUnappliedEntriesFromADeletedFileThatIsStillOpen() throws IOException {
        LiveCluster.delete(root.resolve("log"));
        assertRepaired(FIRST + " was deleted", 2);
    }

    /** A gap would cost the node a snapshot, and the entries that its followers may need. */
    @Case("S60")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void readErrorThatHasPassedLeavesNoGap(int inMemory) throws IOException {
        byte[] intact = Files.readAllBytes(segment);
        byte[] garbled = intact.clone();
        garbled[SegmentHeader.BYTES + 10] ^= 1;
        Files.write(segment, garbled);
        assertThatExceptionOfType(StorageFailure.class).isThrownBy(() -> storage.read(1, 1000));
        assertThat(storage.checkFiles().verdict()).isEqualTo(Verdict.NEEDS_REWRITE);
        Files.write(segment, intact);

        assertThat(storage.rewrite(TestRecords.tail(log, inMemory), log.size() + 1))
                .isOne();
        append(1, 10);
        storage.close();

        Opened again = open();
        storage = again.storage();
        assertThat(again.recovered().damage()).isNull();
        assertThat(TestDirectory.all(again)).isEqualTo(log);
    }

    @Case("S60")
    @Test
    void keepsTheVoteWhenAnOlderHardStateIsPutBack() throws IOException {
        Path file = root.resolve(HardStateFile.NAME);
        byte[] older = Files.readAllBytes(file);
        HardState later = new HardState(2, TestRecords.N2);
        storage.persist(TestRecords.write(later, List.of()));
        Files.write(file, older);
        assertRepaired("hardstate was truncated or overwritten", 0);
        storage.close();
        Opened again = open();
        storage = again.storage();
        assertThat(again.recovered().hardState()).isEqualTo(later);
    }

    @Test
    void deletingFilesThatNoStartNeedsIsNotALoss() throws IOException {
        storage.committed(log.get(2));
        storage.idle();
        Files.delete(root.resolve("commit"));
        Files.delete(root.resolve("lock"));
        shorten(segment, 100);
        Files.setLastModifiedTime(segment, FileTime.fromMillis(0));

        assertThat(storage.checkFiles()).isEqualTo(FileCheck.INTACT);
        storage.idle();
        assertThat(root.resolve("commit")).exists();
    }

    @Test
    void deletedSnapshotLeavesItsSpaceToTheNewOne() throws IOException {
        Entry last = TestRecords.last(log);
        Path file = root.toRealPath().resolve(SnapshotHeader.file(last.index(), last.term()));
        storage.snapshots().write(PeerSnapshot.point(last), BlobMachine.after(last));
        List<Path> descriptors = new ArrayList<>();
        for (String number : DirectoryLayout.names(Path.of("/proc/self/fd"))) {
            Path descriptor = Path.of("/proc/self/fd", number);
            if (descriptor.toFile().getCanonicalFile().equals(file.toFile())) {
                descriptors.add(descriptor);
            }
        }
        Object inode = Files.getAttribute(file, "unix:ino");
        Files.move(file, temp.resolve("elsewhere"));
        assertThat(storage.checkFiles().lostSnapshot()).isNotNull();

        storage.snapshots().write(PeerSnapshot.point(last), out -> {
            Path old = descriptors.get(0);
            assertThat(Files.exists(old) ? Files.getAttribute(old, "unix:ino") : null)
                    .isNotEqualTo(inode);
        });
        assertThat(file).exists();
    }

    @Test
    void snapshotThatIsCutWhileItIsWrittenFails() {
        Entry last = TestRecords.last(log);
        Path file = root.resolve(SnapshotHeader.file(last.index(), last.term()) + ".tmp");
        assertThatIOException()
                .isThrownBy(() -> storage.snapshots().write(PeerSnapshot.point(last), out -> {
                    shorten(file, 1);
                    out.write(1);
                }))
                .withMessageContaining("was truncated");
    }

    @Case("S60/directory")
    @Test
    void writesNothingIntoAnotherDirectoryAtItsPath() throws IOException {
        Path moved = Files.move(root, temp.resolve("moved"));
        Files.createDirectories(root.resolve("snapshots"));
        Files.copy(moved.resolve("identity"), root.resolve("identity"));

        assertThat(storage.checkFiles().verdict()).isEqualTo(Verdict.DIRECTORY_MOVED);
        Entry last = TestRecords.last(log);
        assertThatIOException()
                .isThrownBy(() -> storage.snapshots()
                        .write(PeerSnapshot.point(last), BlobMachine.after(last)));
        storage.retire();
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("identity", "snapshots");
        assertThat(root.resolve("identity")).hasSameBinaryContentAs(moved.resolve("identity"));

        LiveCluster.delete(root);
        Files.move(moved, root);
        assertThat(storage.checkFiles()).isEqualTo(FileCheck.INTACT);
        append(1, 10);
    }

    @Case("S60/directory")
    @Test
    void snapshotWithoutAFileHasTheSameBytesInAnyOrder() throws IOException {
        BlobMachine state = BlobMachine.of(1, 700_000);
        SnapshotPoint point = PeerSnapshot.point(TestRecords.last(log));
        PeerSnapshot expected = PeerSnapshot.of(TestRecords.CLUSTER, point, state);
        SnapshotStore.Unstored unstored = storage.snapshots().measure(point, state);

        assertThat(unstored.snapshot()).isEqualTo(expected.snapshot());
        for (int step : List.of(0, 1, 7, 6, 5, 4, 3, 2, 2, 3, 0)) {
            int from = step * 100_000;
            assertThat(unstored.read(from, 100_000))
                    .isEqualTo(Arrays.copyOfRange(
                            expected.bytes(),
                            from,
                            Math.min(from + 100_000, expected.bytes().length)));
        }
        unstored.close();
    }

    @Test
    void directoryThatWasMovedAndThenDeletedCannotComeBack() throws IOException {
        LiveCluster.delete(Files.move(root, temp.resolve("moved")));
        assertThat(storage.checkFiles().verdict()).isEqualTo(Verdict.DIRECTORY_LOST);
    }

    @Test
    void damageThatAReaderOfThePastFindsIsRepairedToo() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[4500] ^= 1;
        Files.write(segment, bytes);
        StorageFailure failure = catchThrowableOfType(
                StorageFailure.class, () -> storage.archive().entries(1, 6, 1 << 20));
        assertRepaired(failure.advice().problem(), log.size());
    }
}
