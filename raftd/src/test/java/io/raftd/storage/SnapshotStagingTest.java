package io.raftd.storage;

import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestRecords.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.node.port.SnapshotStore;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.storage.history.HistoryDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests receiving and installing a snapshot, including under disk faults. */
class SnapshotStagingTest extends SnapshotFixture {
    @Test
    void stagesAndInstallsReceivedSnapshot() throws IOException {
        PeerSnapshot taken = taken(9);
        byte[] bytes = taken.bytes();
        assertThat(snapshots.staged(taken.snapshot())).isZero();
        assertThat(snapshots.stage(taken.snapshot(), 0, Arrays.copyOf(bytes, 100)))
                .isEqualTo(100);
        byte[] overlapping = Arrays.copyOfRange(bytes, 50, 300);
        assertThat(snapshots.stage(taken.snapshot(), 50, overlapping)).isEqualTo(300);
        assertThat(snapshots.stage(taken.snapshot(), 0, Arrays.copyOf(bytes, 100)))
                .as("repeating an earlier chunk does not change the staged size")
                .isEqualTo(300);
        assertThat(snapshots.staged(taken.snapshot())).isEqualTo(300);
        snapshots.stage(taken.snapshot(), 300, Arrays.copyOfRange(bytes, 300, bytes.length));
        assertThat(snapshots.install(taken.snapshot(), NOTHING, false)).isTrue();
        assertThat(snapshots.load(taken.snapshot(), NOTHING))
                .isEqualTo(BlobMachine.after(entry(9)));
        assertThat(names()).containsExactly("00000000000000000009-1.snap");
        Opened opened = open(d.files.powerLost());
        assertThat(opened.recovered().snapshot()).isEqualTo(taken.snapshot());
        assertThat(opened.restore(NOTHING)).isEqualTo(BlobMachine.after(entry(9)));
    }

    @Test
    void snapshotIsInstalledAlthoughItsHistoryCannotBeStored() throws IOException {
        List<String> warnings = new ArrayList<>();
        CrashableFiles disk = d.files.killed();
        SnapshotStore store = DataDirectory.open(
                        disk,
                        "n1",
                        TestDirectory.SMALL,
                        TestRecords.ids(9),
                        new HistoryDirectory(disk).warning(warnings::add),
                        null)
                .storage()
                .snapshots();
        disk.faults().watch((operation, file) -> {
            if (file.startsWith("history")) {
                throw new IOException("Read-only file system");
            }
        });
        PeerSnapshot taken = taken(9);
        store.stage(taken.snapshot(), 0, taken.bytes());
        assertThat(store.stageHistory(taken.snapshot(), 0, new byte[100])).isFalse();
        assertThat(store.install(taken.snapshot(), NOTHING, false)).isTrue();
        assertThat(warnings).isNotEmpty().allMatch(text -> text.contains("Read-only"));
    }

    @Test
    void transferResumesAfterRestart() throws IOException {
        PeerSnapshot taken = taken(9);
        byte[] bytes = taken.bytes();
        snapshots.stage(taken.snapshot(), 0, Arrays.copyOf(bytes, 200));
        Opened opened = open(d.files.killed());
        assertThat(opened.notes()).isEmpty();
        SnapshotStore again = opened.storage().snapshots();
        assertThat(again.staged(taken.snapshot())).isEqualTo(200);
        again.stage(taken.snapshot(), 200, Arrays.copyOfRange(bytes, 200, bytes.length));
        assertThat(again.install(taken.snapshot(), NOTHING, false)).isTrue();
        assertThat(again.load(taken.snapshot(), NOTHING)).isEqualTo(BlobMachine.after(entry(9)));
    }

    /** After a power loss, a file can have the right size but the wrong contents. */
    @Test
    void detectsTransferCorruptedByPowerLoss() throws IOException {
        PeerSnapshot taken = taken(9);
        byte[] zeros = new byte[taken.bytes().length];
        System.arraycopy(taken.bytes(), 300, zeros, 300, zeros.length - 300);
        stageAll(taken);
        String part = "snapshots/" + names().get(0);
        assertThat(part)
                .isEqualTo("snapshots/00000000000000000009-1-"
                        + taken.snapshot().digest().substring(0, 16) + ".part");
        d.files.put(part, zeros);
        assertThat(snapshots.install(taken.snapshot(), NOTHING, false)).isFalse();
        assertThat(names()).isEmpty();
        assertThat(snapshots.staged(taken.snapshot())).isZero();
        stageAll(taken);
        assertThat(snapshots.install(taken.snapshot(), NOTHING, false)).isTrue();
    }

    @Test
    void onlyOneTransferIsKept() throws IOException {
        PeerSnapshot first = taken(8);
        PeerSnapshot second = taken(9);
        snapshots.stage(first.snapshot(), 0, Arrays.copyOf(first.bytes(), 50));
        assertThat(snapshots.staged(second.snapshot())).isZero();
        assertThat(snapshots.staged(first.snapshot())).isEqualTo(50);
        snapshots.stage(second.snapshot(), 0, Arrays.copyOf(second.bytes(), 60));
        assertThat(snapshots.staged(first.snapshot())).isZero();
        assertThat(snapshots.staged(second.snapshot())).isEqualTo(60);
        assertThat(names()).hasSize(1);
    }

    @Test
    void rejectsChunkWithInvalidRangeOrDigest() throws IOException {
        Snapshot snapshot = taken(9).snapshot();
        snapshots.stage(snapshot, 0, new byte[10]);
        for (long offset : new long[] {-1, 11, Long.MAX_VALUE, Long.MIN_VALUE}) {
            assertThatThrownBy(() -> snapshots.stage(snapshot, offset, new byte[10]))
                    .isInstanceOf(IOException.class);
        }
        byte[] more = new byte[(int) snapshot.bytes()];
        assertThatThrownBy(() -> snapshots.stage(snapshot, 1, more))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("; 10 of " + snapshot.bytes() + " bytes have arrived");
        for (String digest : new String[] {"", "abc", "../../../../../../../../../../etc/x", "A"}) {
            Snapshot strange = new Snapshot(snapshot.point(), 100, digest);
            assertThatThrownBy(() -> snapshots.stage(strange, 0, new byte[1]))
                    .isInstanceOf(IOException.class)
                    .hasMessage("not a SHA-256: " + digest);
        }
        assertThat(snapshots.staged(snapshot)).isEqualTo(10);
    }

    @Test
    void dropsFileThatDiffersFromAnnouncedSnapshot() throws IOException {
        PeerSnapshot taken = taken(9);
        Snapshot right = taken.snapshot();
        Snapshot otherPoint =
                new Snapshot(PeerSnapshot.point(entry(8)), right.bytes(), right.digest());
        Snapshot otherDigest = new Snapshot(right.point(), right.bytes(), "0".repeat(64));
        PeerSnapshot otherState =
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(entry(9)), BlobMachine.of(4, 300));
        PeerSnapshot foreign = PeerSnapshot.of(
                new UUID(7, 7), PeerSnapshot.point(entry(9)), BlobMachine.after(entry(9)));
        record Wrong(Snapshot announced, byte[] bytes) {}
        for (Wrong wrong : List.of(
                new Wrong(otherPoint, taken.bytes()),
                new Wrong(otherDigest, taken.bytes()),
                new Wrong(
                        new Snapshot(right.point(), otherState.bytes().length, right.digest()),
                        otherState.bytes()),
                new Wrong(foreign.snapshot(), foreign.bytes()),
                new Wrong(right, Arrays.copyOf(taken.bytes(), 200)),
                new Wrong(right, new byte[(int) right.bytes()]))) {
            snapshots.stage(wrong.announced, 0, wrong.bytes);
            assertThat(snapshots.install(wrong.announced, NOTHING, false)).isFalse();
            assertThat(names()).isEmpty();
        }
        stageAll(taken);
        assertThat(snapshots.install(right, NOTHING, false)).isTrue();
        assertThat(snapshots.load(right, NOTHING)).isEqualTo(BlobMachine.after(entry(9)));
    }

    /** The bytes match the digest, so transferring them again would not help. */
    @Test
    void unparsableSnapshotStaysStaged() throws IOException {
        PeerSnapshot strange = PeerSnapshot.of(
                CLUSTER, PeerSnapshot.point(entry(9)), out -> out.write(new byte[] {0, 0}));
        stageAll(strange);
        assertThatThrownBy(() -> snapshots.install(strange.snapshot(), NOTHING, false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the state cannot be read");
        assertThat(snapshots.staged(strange.snapshot())).isEqualTo(strange.bytes().length);
        assertThat(open(d.files.powerLost()).recovered().snapshot()).isNull();
    }

    @Test
    void retainKeepsTransferWhenNoSnapshotExists() throws IOException {
        snapshots.stage(taken(10).snapshot(), 0, new byte[5]);
        snapshots.retain(List.of());
        assertThat(names()).hasSize(1);
    }

    /**
     * If an incoming snapshot does not fit, its partial file is deleted to free space for the log.
     */
    @Case("S42/snapshot")
    @Test
    void fullDiskDropsStagedFile() throws IOException {
        PeerSnapshot taken =
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(entry(9)), BlobMachine.of(1, 300_000));
        byte[] bytes = taken.bytes();
        d.files.space().limit(d.files.used() + bytes.length + 10);
        assertThatThrownBy(() -> snapshots.stage(taken.snapshot(), 0, Arrays.copyOf(bytes, 10)))
                .as("the whole snapshot would leave the log no space")
                .isInstanceOf(NoSpaceException.class);
        assertThat(names()).isEmpty();
        d.files.space().limit(Long.MAX_VALUE);
        snapshots.stage(taken.snapshot(), 0, Arrays.copyOf(bytes, 100_000));
        d.files.space().limit(d.files.used() + 100_000);
        assertThatThrownBy(() -> snapshots.stage(
                        taken.snapshot(), 100_000, Arrays.copyOfRange(bytes, 100_000, 250_000)))
                .isInstanceOf(NoSpaceException.class);
        assertThat(names()).isEmpty();
        assertThat(snapshots.staged(taken.snapshot())).isZero();
        d.append(2, 100).idle();
    }

    /**
     * After a failed fsync, a second fsync may succeed even though the data is lost. The node must
     * therefore discard the received file and get the snapshot again. This holds even if the
     * process dies before deleting the file.
     */
    @Case("S41")
    @Test
    void failedFsyncRestartsTransfer() throws IOException {
        PeerSnapshot taken = taken(9);
        stageAll(taken);
        fail(Operation.FSYNC);
        assertThatThrownBy(() -> snapshots.install(taken.snapshot(), NOTHING, false))
                .hasMessage("Input/output error");
        failNothing();
        assertThat(snapshots.staged(taken.snapshot())).isZero();
        stageAll(taken);
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                d.files.dropUnsynced(file);
                throw new Crash();
            }
        });
        assertThatThrownBy(() -> snapshots.install(taken.snapshot(), NOTHING, false))
                .isInstanceOf(Crash.class);
        SnapshotStore again = open(d.files.killed()).storage().snapshots();
        assertThat(again.staged(taken.snapshot())).isZero();
    }

    @Test
    @Tag("slow")
    void transferIsFsyncedInStepsAndResumesAfterACrashInAFailedOne() throws IOException {
        PeerSnapshot taken = PeerSnapshot.of(
                TestRecords.CLUSTER, PeerSnapshot.point(entry(9)), BlobMachine.of(1, 17 << 20));
        stage(snapshots, taken, 8 << 20);
        assertThat(d.files.unsynced()).isZero();
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                d.files.dropUnsynced(file);
                throw new Crash();
            }
        });
        assertThatThrownBy(() -> stage(snapshots, taken, 17 << 20)).isInstanceOf(Crash.class);

        CrashableFiles left = d.files.killed();
        SnapshotStore again = open(left).storage().snapshots();
        assertThat(again.staged(taken.snapshot())).isEqualTo(16 << 20);
        stage(again, taken, taken.bytes().length);
        assertThat(again.install(taken.snapshot(), NOTHING, false)).isTrue();
        assertThat(Arrays.mismatch(left.powerLost().bytes(taken.file()), taken.bytes()))
                .isEqualTo(-1);
    }

    private static void stage(SnapshotStore store, PeerSnapshot taken, int end) throws IOException {
        for (int at = (int) store.staged(taken.snapshot()); at < end; at += 1 << 20) {
            byte[] chunk = Arrays.copyOfRange(taken.bytes(), at, Math.min(end, at + (1 << 20)));
            store.stage(taken.snapshot(), at, chunk);
        }
    }
}
