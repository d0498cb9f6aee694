package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.Identity.Parent;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.offline.RestoredCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link RestoredCluster} creates the data directory of a one-voter cluster from an
 * existing state. If a crash or a full disk interrupts this work, no node may start with the
 * partial data.
 */
@Tag("slow")
class RestoredClusterTest {
    private static final UUID FRESH = new UUID(0xAAAA, 0xBBBB);
    private static final ReplicaId SELF = new ReplicaId("n1", new UUID(9, 9));
    private static final List<Entry> LOG = entries(GENESIS, 4, 12, 60);
    private static final SnapshotPoint FROM = PeerSnapshot.point(last(LOG));
    private static final RestoredCluster RESTORED =
            new RestoredCluster(SELF, "127.0.0.1:7009", FRESH, CLUSTER, FROM);

    private static ChecksumMachine state() {
        ChecksumMachine machine = ChecksumMachine.of(List.of(GENESIS));
        LOG.forEach(machine::apply);
        return machine;
    }

    private static void restoreInto(DataFiles files) throws IOException {
        RESTORED.write(files, state().view(), TestRecords.ids(3));
    }

    @Test
    void removedIdsStayRemoved() {
        Member n2 = new Member(new ReplicaId("n2", new UUID(2, 2)), "127.0.0.1:7002");
        List<ReplicaId> removed = Stream.of("n1", "n2", "n3")
                .map(id -> new ReplicaId(id, new UUID(1, 1)))
                .toList();
        Configuration old =
                new Configuration(Configuration.of(List.of(n2)).current(), null, removed, null);
        SnapshotPoint from = new SnapshotPoint(13, 4, 0, 0, 0, 13, old);
        assertThat(new RestoredCluster(SELF, "127.0.0.1:7009", FRESH, CLUSTER, from)
                        .point()
                        .configuration()
                        .removedIds())
                .containsExactly("n3");
    }

    private static Entry next() {
        ByteBuffer b = ByteBuffer.allocate(Entry.HEADER);
        b.putInt(0, Entry.HEADER).putInt(8, Entry.chainSeed(FRESH)).put(12, (byte) 1);
        b.put(13, EntryType.NOOP.code()).putLong(16, 14).putLong(24, 5);
        b.putLong(32, FROM.clusterTimeMs());
        CRC32C crc = new CRC32C();
        crc.update(b.array(), 0, 4);
        crc.update(b.array(), 8, Entry.HEADER - 8);
        return Entry.view(b.putInt(4, (int) crc.getValue()).array(), 0);
    }

    private static void checkWhole(CrashableFiles files, String when) throws IOException {
        Opened opened = TestDirectory.open(files);
        assertThat(opened.notes()).as(when).isEmpty();
        assertThat(opened.recovered().self()).as(when).isEqualTo(SELF);
        assertThat(opened.recovered().cluster()).as(when).isEqualTo(FRESH);
        assertThat(opened.recovered().hardState()).as(when).isEqualTo(new HardState(4, null));
        assertThat(opened.restore(new ChecksumMachine())).as(when).isEqualTo(state());
        SnapshotPoint point = requireNonNull(opened.recovered().snapshot()).point();
        assertThat(point).as(when).isEqualTo(RESTORED.point());
        assertThat(opened.recovered().log().firstIndex()).as(when).isEqualTo(14);
        assertThat(opened.recovered().log().lastIndex()).as(when).isEqualTo(13);
        assertThat(opened.recovered().log().lastCrc()).as(when).isEqualTo(Entry.chainSeed(FRESH));
        opened.storage().persist(TestRecords.write(new HardState(5, SELF), List.of(next())));
        Opened again = TestDirectory.open(files.powerLost());
        assertThat(again.recovered().log().lastIndex()).as(when).isEqualTo(14);
        assertThat(again.restore(new ChecksumMachine())).as(when).isEqualTo(state());
    }

    @Test
    void restoresStateIntoSingleVoterCluster() throws IOException {
        CrashableFiles files = new CrashableFiles();
        restoreInto(files);
        SnapshotPoint point = RESTORED.point();
        assertThat(point.index()).isEqualTo(13);
        assertThat(point.term()).isEqualTo(4);
        assertThat(point.clusterTimeMs()).isEqualTo(FROM.clusterTimeMs());
        assertThat(point.configurationIndex()).isEqualTo(13);
        assertThat(point.configuration())
                .isEqualTo(Configuration.of(List.of(new Member(SELF, "127.0.0.1:7009"))));
        checkWhole(files, "restored");
    }

    @Test
    void identityRecordsParentCluster() throws IOException {
        CrashableFiles files = new CrashableFiles();
        restoreInto(files);
        Inspection inspection = new Inspection(files.powerLost());
        assertThat(inspection.defects).isEmpty();
        assertThat(requireNonNull(inspection.inspected.identity()).parent())
                .isEqualTo(new Parent(CLUSTER, 13, 4));
    }

    /**
     * After a crash, a starting node must find the directory complete, treat it as empty, or reject
     * it.
     */
    @Case("S40")
    @Test
    void crashNeverLeavesPartialNode() throws IOException {
        int n = 1;
        for (boolean crashed = true; crashed; n++) {
            CrashableFiles files = new CrashableFiles();
            files.faults().crashAt(n);
            crashed = crashes(files);
            if (crashed) {
                check(files.killed(), "change " + n + ", killed");
                check(files.powerLost(), "change " + n + ", power lost");
                for (int seed = 0; seed < 8; seed++) {
                    String when = "change " + n + ", power lost with seed " + seed;
                    check(files.powerLost(new Random(seed)), when);
                }
            } else {
                checkWhole(files.powerLost(), "power lost afterwards");
            }
        }
        assertThat(n).isGreaterThan(20);
    }

    private static boolean crashes(CrashableFiles files) throws IOException {
        try {
            restoreInto(files);
            return false;
        } catch (Crash crash) {
            return true;
        }
    }

    private static void check(CrashableFiles image, String when) throws IOException {
        if (image.list("").contains(Identity.FILE)) {
            checkWhole(image, when);
            return;
        }
        try {
            Opened opened = TestDirectory.open(image);
            assertThat(opened.recovered().cluster()).as(when).isNull();
            assertThat(opened.recovered().snapshot()).as(when).isNull();
        } catch (StorageFailure refused) {
            assertThat(refused.kind()).as(when).isEqualTo(StorageFailure.Kind.CORRUPT);
            assertThat(refused)
                    .as(when)
                    .hasMessageContaining("identity: offset 0: the file is missing");
        }
    }

    @Test
    void fullDiskNeverLeavesPartialNode() throws IOException {
        CrashableFiles whole = new CrashableFiles();
        restoreInto(whole);
        for (long space = 0; space < whole.used(); space += 997) {
            CrashableFiles files = new CrashableFiles();
            files.space().limit(space);
            assertThatThrownBy(() -> restoreInto(files))
                    .isInstanceOfAny(IOException.class, StorageFailure.class);
            files.space().limit(Long.MAX_VALUE);
            check(files, space + " bytes");
        }
    }

    @Test
    void requiresEmptyDirectory() throws IOException {
        TestDirectory taken = new TestDirectory();
        int before = taken.files.operations();
        assertThatThrownBy(() -> restoreInto(taken.files))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("not empty: hardstate, identity, log");
        assertThat(taken.files.operations()).isEqualTo(before);
        CrashableFiles locked = new CrashableFiles();
        locked.put("lock", new byte[0]);
        restoreInto(locked);
        checkWhole(locked, "beside a lock");
    }

    @Test
    void unreadableStateCreatesNoCluster() {
        CrashableFiles files = new CrashableFiles();
        assertThatThrownBy(() -> RESTORED.write(
                        files,
                        out -> {
                            throw new IOException("gone");
                        },
                        TestRecords.ids(3)))
                .hasMessage("gone");
        assertThat(files.list("")).doesNotContain(Identity.FILE);
        assertThat(files.list("snapshots")).isEmpty();
    }
}
