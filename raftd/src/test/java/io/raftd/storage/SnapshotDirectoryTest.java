package io.raftd.storage;

import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writing, reading and deleting snapshots, including under disk faults. */
class SnapshotDirectoryTest extends SnapshotFixture {
    @Test
    void allNodesWriteIdenticalSnapshots() throws IOException {
        Snapshot snapshot = write(7);
        PeerSnapshot other = taken(7);
        assertThat(snapshot).isEqualTo(other.snapshot());
        assertThat(d.files.powerLost().bytes(other.file())).isEqualTo(other.bytes());
        assertThat(names()).containsExactly("00000000000000000007-1.snap");
    }

    @Test
    void restartLoadsNewestSnapshot() throws IOException {
        write(3);
        Snapshot newest = write(7);
        Opened opened = open(d.files.powerLost());
        assertThat(opened.recovered().snapshot()).isEqualTo(newest);
        assertThat(opened.restore(NOTHING)).isEqualTo(BlobMachine.after(entry(7)));
        assertThat(opened.notes()).isEmpty();
        assertThat(opened.recovered().log())
                .isEqualTo(open(new TestDirectory().append(10, 100).files)
                        .recovered()
                        .log());
    }

    @Test
    void withoutASnapshotTheMachineStaysEmpty() {
        Opened opened = open(d.files.powerLost());
        assertThat(opened.recovered().snapshot()).isNull();
        assertThat(opened.restore(NOTHING)).isSameAs(NOTHING);
    }

    @Case("S60")
    @ParameterizedTest
    @ValueSource(longs = {7, 9})
    void snapshotWithAReadErrorStaysUntilItsSuccessorIsDurable(long successor) throws IOException {
        Snapshot sound = write(7);
        d.files.faults().fail(Set.of(Operation.READ), () -> {});
        assertThatThrownBy(() -> snapshots.verify(sound)).hasMessageContaining("Input/output");
        d.files.faults().fail(Set.of(), () -> {});

        List<CrashableFiles> crashes = new ArrayList<>();
        d.files.faults().watch((operation, file) -> crashes.add(d.files.powerLost()));
        write(successor);

        assertThat(crashes)
                .isNotEmpty()
                .allSatisfy(
                        files -> assertThat(open(files).recovered().snapshot()).isNotNull());
    }

    @Test
    void repeatedSnapshotWritesNothing() throws IOException {
        Snapshot snapshot = write(7);
        int operations = d.files.operations();
        assertThat(write(7)).isEqualTo(snapshot);
        assertThat(d.files.operations()).isEqualTo(operations);
    }

    @Test
    @Tag("slow")
    void largeSnapshotIsFsyncedInSteps() throws IOException {
        List<String> fsyncs = new ArrayList<>();
        d.files.faults().watch((operation, file) -> {
            if (operation.isFsync()) {
                fsyncs.add(operation + " of " + d.files.unsynced());
            }
        });
        snapshots.write(PeerSnapshot.point(entry(5)), BlobMachine.of(1, 20 << 20));
        assertThat(fsyncs).hasSize(4).element(3).isEqualTo("FSYNC_DIRECTORY of 0");
        assertThat(fsyncs.subList(0, 2)).allMatch(f -> f.matches("FSYNC of 8\\d{6}"));
    }

    @Test
    void readsInChunks() throws IOException {
        Snapshot snapshot = write(7);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (long at = 0; at < snapshot.bytes(); ) {
            byte[] some = snapshots.read(snapshot, at, 100);
            assertThat(some.length).isEqualTo((int) Math.min(100, snapshot.bytes() - at));
            all.write(some);
            at += some.length;
        }
        assertThat(all.toByteArray()).isEqualTo(taken(7).bytes());
        assertThat(snapshots.read(snapshot, snapshot.bytes(), 100)).isEmpty();
        assertThatThrownBy(() -> snapshots.read(taken(6).snapshot(), 0, 100))
                .hasMessageStartingWith(taken(6).file())
                .hasCauseInstanceOf(NoSuchFileException.class);
        d.files.put(taken(7).file(), new byte[50]);
        assertThatThrownBy(() -> snapshots.read(snapshot, 0, 100))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ends before byte");
    }

    @Test
    void retainsNewestAndPinnedSnapshots() throws IOException {
        Snapshot second = write(2);
        write(3);
        Snapshot fourth = write(4);
        Snapshot ninth = write(9);
        snapshots.stage(taken(10).snapshot(), 0, new byte[5]);
        snapshots.retain(List.of(second, fourth));
        assertThat(names())
                .hasSize(4)
                .startsWith(
                        "00000000000000000002-1.snap",
                        "00000000000000000004-1.snap",
                        "00000000000000000009-1.snap")
                .last()
                .asString()
                .endsWith(".part");
        snapshots.retain(List.of());
        assertThat(names()).hasSize(2);
        int operations = d.files.operations();
        snapshots.retain(List.of(ninth));
        assertThat(d.files.operations()).isEqualTo(operations);
        write(10);
        snapshots.retain(List.of());
        assertThat(d.files.powerLost().list("snapshots"))
                .as("the obsolete staged snapshot is deleted")
                .containsExactly("00000000000000000010-1.snap");
    }

    @Case("S42/snapshot")
    @Test
    void fullDiskFailsOnlyTheSnapshot() throws IOException {
        Snapshot before = write(4);
        d.idle().idle().idle().idle();
        d.files.space().limit(d.files.used() + 2000);
        BlobMachine large = BlobMachine.of(1, 300_000);
        SnapshotPoint point = PeerSnapshot.point(entry(8));
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> snapshots.write(point, large))
                    .isInstanceOf(NoSpaceException.class);
            assertThat(names()).containsExactly("00000000000000000004-1.snap");
        }
        d.append(3, 100).idle();
        assertThat(d.storage().isFull()).isFalse();
        assertThat(open(d.files.powerLost()).recovered().snapshot()).isEqualTo(before);
        d.files.space().limit(Long.MAX_VALUE);
        Snapshot after = snapshots.write(point, large);
        assertThat(open(d.files.powerLost()).recovered().snapshot()).isEqualTo(after);
    }

    @Test
    void snapshotCanBeRetriedAfterIoFailure() throws IOException {
        Snapshot third = write(3);
        for (Operation failing :
                List.of(Operation.CREATE, Operation.WRITE, Operation.FSYNC, Operation.RENAME)) {
            fail(failing);
            assertThatThrownBy(() -> write(8)).as(failing.name()).hasMessage("Input/output error");
            failNothing();
            d.append(1, 10);
            assertThat(open(d.files.powerLost()).recovered().snapshot()).isEqualTo(third);
        }
        Snapshot eighth = write(8);
        Opened opened = open(d.files.powerLost());
        assertThat(opened.recovered().snapshot()).isEqualTo(eighth);
        assertThat(opened.restore(NOTHING)).isEqualTo(BlobMachine.after(entry(8)));
    }

    /** The new snapshot may vanish in a power loss, so the older snapshot must stay. */
    @Test
    void ignoresSnapshotUntilDirectoryIsFsynced() throws IOException {
        Snapshot third = write(3);
        fail(Operation.FSYNC_DIRECTORY);
        assertThatThrownBy(() -> write(8)).hasMessage("Input/output error");
        failNothing();
        assertThatThrownBy(() -> d.storage().compact(5)).isInstanceOf(IllegalStateException.class);
        snapshots.retain(List.of());
        assertThat(open(d.files.powerLost()).recovered().snapshot()).isEqualTo(third);
        Snapshot eighth = write(8);
        assertThat(open(d.files.powerLost()).recovered().snapshot()).isEqualTo(eighth);
    }

    @Test
    void startupRemovesUnfinishedSnapshot() {
        d.files.put("snapshots/00000000000000000009-1.snap.tmp", new byte[100]);
        CrashableFiles image = d.files.killed();
        Opened opened = open(image);
        assertThat(opened.notes())
                .containsExactly(
                        "snapshots/00000000000000000009-1.snap.tmp: offset 0: an incomplete"
                                + " snapshot; removed");
        assertThat(open(image.powerLost()).notes()).isEmpty();
        assertThat(image.powerLost().list("snapshots")).isEmpty();
    }

    private StorageFailure refusedWith(Consumer<CrashableFiles> change) {
        CrashableFiles image = d.files.powerLost();
        change.accept(image);
        return refused(image);
    }

    /**
     * Recovery cannot fall back to an older snapshot, because the entries between the two snapshots
     * may have been compacted away.
     */
    @Test
    void rejectsAnyDamageInNewestSnapshot() throws IOException {
        write(3);
        String file = taken(7).file();
        byte[] bytes = taken(7).bytes();
        write(7);
        for (int at = 0; at < bytes.length; at++) {
            int offset = at;
            StorageFailure failure = refusedWith(image -> image.bytes(file)[offset] ^= 0x10);
            assertThat(failure.kind()).as("offset %d", at).isEqualTo(Kind.CORRUPT);
            assertThat(failure.getMessage())
                    .matches(Pattern.quote(file) + ": offset \\d+: .+; or restore the file .+");
        }
        for (int size = 0; size < bytes.length; size++) {
            byte[] cut = Arrays.copyOf(bytes, size);
            assertThat(refusedWith(image -> image.put(file, cut)).kind()).isEqualTo(Kind.CORRUPT);
        }
    }

    @Test
    void toleratesDamageInOlderSnapshot() throws IOException {
        write(3);
        Snapshot seventh = write(7);
        d.files.bytes(taken(3).file())[99] ^= 1;
        Opened opened = open(d.files.powerLost());
        assertThat(opened.recovered().snapshot()).isEqualTo(seventh);
        assertThat(opened.restore(NOTHING)).isEqualTo(BlobMachine.after(entry(7)));
    }

    @Test
    void rejectsForeignMisnamedOrOrphanedSnapshot() {
        PeerSnapshot foreign = PeerSnapshot.of(
                new UUID(7, 7), PeerSnapshot.point(entry(9)), BlobMachine.after(entry(9)));
        StorageFailure failure = refusedWith(image -> image.put(foreign.file(), foreign.bytes()));
        assertThat(failure.kind()).isEqualTo(Kind.FOREIGN);
        assertThat(failure)
                .hasMessageStartingWith(
                        foreign.file() + ": offset 0: the file belongs to cluster" + " 00000000-")
                .hasMessageContaining("not " + CLUSTER);
        assertThat(refusedWith(image -> image.put(taken(8).file(), taken(9).bytes())))
                .hasMessageStartingWith(taken(8).file()
                        + ": offset 0: the header belongs to a different file, " + taken(9).file());
        UUID disk = open(d.files.powerLost()).recovered().self().disk();
        assertThat(refusedWith(image -> {
                    image.put(Identity.FILE, new Identity("n1", disk, null).encode());
                    image.put(taken(9).file(), taken(9).bytes());
                }))
                .hasMessageStartingWith(
                        "identity: offset 0: the file has no cluster id, although a snapshot"
                                + " exists");
        assertThat(refusedWith(image -> {
                    image.remove(Identity.FILE);
                    image.remove(HardStateFile.NAME);
                    image.list("log").forEach(name -> image.remove("log/" + name));
                    image.put(taken(9).file(), taken(9).bytes());
                }))
                .hasMessageStartingWith("identity: offset 0: the file is missing, although");
    }

    @Test
    void otherFilesAreLeftAlone() throws IOException {
        Snapshot seventh = write(7);
        d.files.put("snapshots/00000000000000000009-1.snap.old", new byte[9]);
        Opened opened = open(d.files.killed());
        assertThat(opened.recovered().snapshot()).isEqualTo(seventh);
        snapshots.retain(List.of());
        assertThat(names()).hasSize(2);
    }

    @Test
    void openingWithAReaderReadsTheSnapshotOnce() throws IOException {
        write(7);
        CrashableFiles image = d.files.powerLost();
        CrashableFiles damaged = d.files.powerLost();
        Opened opened = openAndLoad(image);
        image.remove(taken(7).file());
        assertThat(opened.restore(NOTHING)).isEqualTo(BlobMachine.after(entry(7)));
        damaged.bytes(taken(7).file())[200] ^= 1;
        assertThat(catchThrowableOfType(StorageFailure.class, () -> openAndLoad(damaged))
                        .kind())
                .isEqualTo(Kind.CORRUPT);
    }

    private static Opened openAndLoad(CrashableFiles image) {
        return DataDirectory.open(
                image,
                "n1",
                TestDirectory.SMALL,
                TestRecords.ids(9),
                new HistoryDirectory(image),
                NOTHING);
    }

    @Test
    void detectsChangeBetweenVerifyAndLoad() throws IOException {
        write(7);
        CrashableFiles image = d.files.powerLost();
        Opened opened = open(image);
        image.bytes(taken(7).file())[200] ^= 1;
        StorageFailure failure =
                catchThrowableOfType(StorageFailure.class, () -> opened.restore(NOTHING));
        assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
        image.put(
                taken(7).file(),
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(entry(7)), BlobMachine.of(1, 1))
                        .bytes());
        assertThatThrownBy(() -> opened.restore(NOTHING))
                .hasMessageContaining("has changed since it was verified");
        image.remove(taken(7).file());
        assertThat(catchThrowableOfType(StorageFailure.class, () -> opened.restore(NOTHING))
                        .kind())
                .isEqualTo(Kind.FAILED);
    }

    @Test
    void verifyDetectsLaterDamage() throws IOException {
        Snapshot seventh = write(7);
        snapshots.verify(seventh);
        String file = taken(7).file();
        d.files.bytes(file)[200] ^= 1;
        assertThatThrownBy(() -> snapshots.verify(seventh))
                .hasMessageContaining(file + ": offset ")
                .hasCauseInstanceOf(DamagedSnapshotException.class);
        d.files.put(
                file,
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(entry(7)), BlobMachine.of(1, 1))
                        .bytes());
        assertThatThrownBy(() -> snapshots.verify(seventh))
                .hasMessageContaining("has changed since it was written");
    }

    @Test
    void restoreRejectsUnparsableState() {
        PeerSnapshot strange = PeerSnapshot.of(
                CLUSTER, PeerSnapshot.point(entry(9)), out -> out.write(new byte[] {0, 0}));
        CrashableFiles image = d.files.powerLost();
        image.put(strange.file(), strange.bytes());
        Opened opened = open(image);
        StorageFailure failure =
                catchThrowableOfType(StorageFailure.class, () -> opened.restore(NOTHING));
        assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
        assertThat(failure)
                .hasMessageStartingWith(strange.file() + ": offset ")
                .hasMessageContaining("the state cannot be read");
    }

    @Test
    void rejectsSnapshotBeforeClusterIsFormed() {
        SnapshotStore withoutCluster = open(new CrashableFiles()).storage().snapshots();
        assertThatThrownBy(() -> withoutCluster.write(PeerSnapshot.point(entry(2)), NOTHING))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void closedStorageRejectsOperations() throws IOException {
        Snapshot seventh = write(7);
        d.storage().close();
        assertThatThrownBy(() -> write(8)).hasMessage("the storage is closed");
        assertThatThrownBy(() -> snapshots.read(seventh, 0, 1)).hasMessage("the storage is closed");
        assertThatThrownBy(() -> stageAll(taken(9))).hasMessage("the storage is closed");
        assertThat(requireNonNull(open(d.files.killed()).recovered().snapshot()))
                .isEqualTo(seventh);
    }
}
