package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.RestoredCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how much state {@link OfflineReplica} recovers from intact and damaged directories. */
class OfflineReplicaTest {
    private final TestDirectory d = new TestDirectory();

    /** Returns a snapshot of the given log up to {@code index}. */
    private static PeerSnapshot snapshot(List<Entry> log, long index) {
        List<Entry> prefix = log.subList(0, (int) index);
        return PeerSnapshot.of(
                CLUSTER,
                PeerSnapshot.point(last(prefix)),
                ChecksumMachine.of(prefix).view());
    }

    private static void put(CrashableFiles image, PeerSnapshot taken) {
        image.put(taken.file(), taken.bytes());
    }

    private static StateMachine replayed(CrashableFiles image) {
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.damage()).isEmpty();
        return replica.replay(image, new ChecksumMachine());
    }

    @Test
    void replaysWholeLogIncludingUncommittedEntries() {
        d.append(3, 200).append(4, 30_000).idle().append(2, 50);
        OfflineReplica replica = OfflineReplica.read(d.files);
        assertThat(replica.identity().cluster()).isEqualTo(CLUSTER);
        assertThat(replica.hardState()).isEqualTo(new HardState(1, TestRecords.N1));
        assertThat(replica.snapshot()).isNull();
        assertThat(replica.end()).isEqualTo(PeerSnapshot.point(last(d.log)));
        assertThat(replayed(d.files)).isEqualTo(ChecksumMachine.of(d.log));
    }

    @Test
    void readingChangesNothing() {
        d.append(3, 200);
        int before = d.files.operations();
        replayed(d.files);
        assertThat(d.files.operations()).isEqualTo(before);
    }

    @Test
    void replaysLogAfterSnapshot() throws IOException {
        d.append(9, 20_000).idle();
        CrashableFiles image = d.files.powerLost();
        put(image, snapshot(d.log, 6));
        assertThat(replayed(image)).isEqualTo(ChecksumMachine.of(d.log));
        while (image.list("log").size() > 2) {
            image.remove("log/" + image.list("log").get(0));
        }
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.end()).isEqualTo(PeerSnapshot.point(last(d.log)));
        assertThat(replica.replay(image, new ChecksumMachine()))
                .isEqualTo(ChecksumMachine.of(d.log));
    }

    @Test
    void ignoresLogThatEndsBeforeSnapshot() {
        d.append(3, 200).idle();
        List<Entry> longer = new ArrayList<>(d.log);
        longer.addAll(entries(last(d.log), 1, 5, 100));
        CrashableFiles image = d.files.powerLost();
        put(image, snapshot(longer, 7));
        assertThat(requireNonNull(OfflineReplica.read(image).end()).index()).isEqualTo(7);
        assertThat(replayed(image)).isEqualTo(ChecksumMachine.of(longer.subList(0, 7)));
    }

    /**
     * The log and the snapshot disagree about the entry at the snapshot's index. The log's version
     * of that entry was therefore never committed.
     */
    @Test
    void ignoresLogThatConflictsWithSnapshot() {
        d.append(9, 200).idle();
        List<Entry> theirs = new ArrayList<>(d.log.subList(0, 2));
        theirs.addAll(entries(d.log.get(1), 3, 4, 100));
        CrashableFiles image = d.files.powerLost();
        put(image, snapshot(theirs, 5));
        SnapshotPoint end = requireNonNull(OfflineReplica.read(image).end());
        assertThat(end.index()).isEqualTo(5);
        assertThat(end.term()).isEqualTo(3);
        assertThat(replayed(image)).isEqualTo(ChecksumMachine.of(theirs.subList(0, 5)));
    }

    @Test
    void recoversSnapshotWithEmptyLog() throws IOException {
        d.append(5, 200).idle();
        CrashableFiles files = new CrashableFiles();
        RestoredCluster restored = new RestoredCluster(
                TestRecords.N1,
                "127.0.0.1:7001",
                CLUSTER,
                CLUSTER,
                PeerSnapshot.point(last(d.log)));
        restored.write(files, ChecksumMachine.of(d.log).view(), TestRecords.ids(1));
        assertThat(OfflineReplica.read(files).end()).isEqualTo(restored.point());
        assertThat(replayed(files)).isEqualTo(ChecksumMachine.of(d.log));
    }

    @Test
    void tornWriteIsNotDamage() {
        d.append(3, 200).idle().append(2, 3000);
        CrashableFiles image = d.files.powerLost();
        byte[] bytes = image.bytes(d.newest());
        bytes[d.position(d.newest(), last(d.log)) + 1000] ^= 1;
        assertThat(replayed(image)).isEqualTo(ChecksumMachine.of(d.log.subList(0, 5)));
    }

    @Test
    void replayStopsAtDamage() {
        d.append(3, 200).append(2, 3000).append(2, 100).idle();
        CrashableFiles image = d.files.powerLost();
        Entry fifth = d.log.get(4);
        image.bytes(d.newest())[d.position(d.newest(), fifth) + 1000] ^= 1;
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.damage()).hasSize(1);
        assertThat(requireNonNull(replica.end()).index()).isEqualTo(4);
        assertThat(replica.replay(image, new ChecksumMachine()))
                .isEqualTo(ChecksumMachine.of(d.log.subList(0, 4)));
    }

    @Test
    void damageBeforeASnapshotLosesNothing() throws IOException {
        d.append(9, 20_000).idle();
        CrashableFiles image = d.files.powerLost();
        assertThat(image.list("log").size()).isGreaterThan(2);
        put(image, snapshot(d.log, 8));
        String oldest = "log/" + image.list("log").get(0);
        image.bytes(oldest)[d.position(oldest, d.log.get(1)) + 100] ^= 1;
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.damage()).hasSize(1);
        assertThat(replica.end()).isEqualTo(PeerSnapshot.point(last(d.log)));
        assertThat(replica.replay(image, new ChecksumMachine()))
                .isEqualTo(ChecksumMachine.of(d.log));
    }

    @Test
    void compactedLogNeedsIntactSnapshot() throws IOException {
        d.append(9, 20_000).idle();
        CrashableFiles image = d.files.powerLost();
        PeerSnapshot taken = snapshot(d.log, 8);
        put(image, taken);
        image.remove("log/" + image.list("log").get(0));
        assertThat(OfflineReplica.read(image).end()).isEqualTo(PeerSnapshot.point(last(d.log)));
        image.bytes(taken.file())[taken.bytes().length / 2] ^= 1;
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.damage()).isNotEmpty();
        assertThat(replica.end()).isNull();
        assertThatThrownBy(() -> replica.replay(image, new ChecksumMachine()))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void recoversLogDespiteDamagedHardState() {
        d.append(3, 200).idle();
        CrashableFiles image = d.files.powerLost();
        image.put("hardstate", new byte[10]);
        OfflineReplica replica = OfflineReplica.read(image);
        assertThat(replica.hardState()).isNull();
        assertThat(replica.damage()).hasSize(1);
        assertThat(replica.end()).isEqualTo(PeerSnapshot.point(last(d.log)));
    }

    @Test
    void replayDetectsChangeSinceRead() {
        d.append(3, 200).idle();
        OfflineReplica before = OfflineReplica.read(d.files);
        d.append(1, 10);
        assertThatThrownBy(() -> before.replay(d.files, new ChecksumMachine()))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("has changed since it was verified");
    }

    @Test
    void rejectsDirectoryWithoutClusterOrValidIdentity() {
        CrashableFiles files = new CrashableFiles();
        TestDirectory.open(files);
        assertThatThrownBy(() -> OfflineReplica.read(files))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("does not belong to a cluster");
        files.put(Identity.FILE, new byte[3]);
        assertThatThrownBy(() -> OfflineReplica.read(files))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("not a valid identity file");
    }
}
