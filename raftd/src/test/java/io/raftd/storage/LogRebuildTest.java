package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.N2;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DamagedFiles;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.storage.offline.LogRebuild.Verdict;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.StartPreview;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link LogRebuild}, which sets a damaged log aside so that the node can fetch the entries
 * from the leader. Until the node has caught up, it must stay marked as rebuilding, which stops it
 * from voting.
 */
class LogRebuildTest {
    private static final HardState VOTED = new HardState(1, N1);
    private static final int POWER_LOSSES = 6;

    private final TestDirectory d = new TestDirectory();

    /** Returns a directory with three log segments. The first segment is damaged. */
    private CrashableFiles damaged() {
        d.append(3, 40).append(2, 29_000).append(1, 20_000);
        d.append(3, 30_000).append(2, 60).idle();
        assertThat(d.files.list("log")).hasSize(3);
        return damaged(d.files.powerLost());
    }

    private static CrashableFiles damaged(CrashableFiles image) {
        return damaged(image, FIRST);
    }

    private static CrashableFiles damaged(CrashableFiles image, String file) {
        image.bytes(file)[SegmentHeader.BYTES + 200] ^= 1;
        assertThat(refused(image).kind()).isEqualTo(Kind.CORRUPT);
        return image;
    }

    private static LogRebuild rebuild(CrashableFiles image) {
        LogRebuild found = LogRebuild.find(image);
        assertThat(found.verdict()).as(found.reason().toString()).isEqualTo(Verdict.READY);
        found.run(image, false);
        return found;
    }

    private static void verdict(CrashableFiles image, Verdict verdict, String... reasons) {
        LogRebuild found = LogRebuild.find(image);
        assertThat(found.verdict()).isEqualTo(verdict);
        assertThat(found.reason().toString()).contains(reasons);
        int before = image.operations();
        assertThatThrownBy(() -> found.run(image, false)).isInstanceOf(IllegalStateException.class);
        assertThat(image.operations()).isEqualTo(before);
    }

    @Case("S43")
    @Test
    void rebuildDropsLogAndKeepsIdentityAndVote() {
        CrashableFiles image = damaged();
        assertThat(refused(image)).hasMessageContaining("raftctl log rebuild --data-dir");
        ReplicaId self = open(d.files.powerLost()).recovered().self();
        LogRebuild done = rebuild(image);
        assertThat(done.damage()).hasSize(1);
        assertThat(done.dropped()).hasSize(3).endsWith(FIRST);
        Opened opened = open(image);
        assertThat(opened.recovered().rebuilding()).isTrue();
        assertThat(opened.recovered().self()).isEqualTo(self);
        assertThat(opened.recovered().hardState()).isEqualTo(VOTED);
        assertThat(opened.recovered().log().lastIndex()).isZero();
        assertThat(opened.notes().get(0)).contains("does not vote");
        opened.storage().persist(TestRecords.write(d.log));
        Opened again = open(image.powerLost());
        assertThat(again.recovered().rebuilding()).isTrue();
        assertThat(all(again)).isEqualTo(d.log);
        again.storage().persist(List.of(new Write(1, null, null, List.of(), false)));
    }

    @Test
    void writeFromCoreClearsRebuildingFlag() {
        CrashableFiles image = damaged();
        rebuild(image);
        Opened opened = open(image);
        opened.storage().persist(List.of(new Write(1, null, null, d.log, false)));
        Opened again = open(image.powerLost());
        assertThat(again.recovered().rebuilding()).isFalse();
        assertThat(again.notes()).isEmpty();
        assertThat(all(again)).isEqualTo(d.log);
    }

    @Test
    void replicaRemovedDuringRebuildStaysRemoved() {
        CrashableFiles image = damaged();
        rebuild(image);
        Opened opened = open(image);
        opened.storage().retire();
        opened.storage().persist(List.of(new Write(1, null, null, d.log, false)));
        assertThat(refused(image.powerLost()).kind()).isEqualTo(Kind.REMOVED);
    }

    @Test
    void keepsIntactSnapshots() throws IOException {
        d.append(9, 100);
        PeerSnapshot older = PeerSnapshot.after(d.log.get(4));
        PeerSnapshot newer = PeerSnapshot.after(d.log.get(7));
        for (PeerSnapshot taken : List.of(older, newer)) {
            d.storage().snapshots().stage(taken.snapshot(), 0, taken.bytes());
            d.storage().snapshots().install(taken.snapshot(), new BlobMachine(new byte[0]), false);
        }
        CrashableFiles image = damaged(d.idle().files.powerLost());
        LogRebuild done = rebuild(image);
        assertThat(done.basis()).isEqualTo(newer.snapshot());
        Opened opened = open(image);
        assertThat(opened.recovered().snapshot()).isEqualTo(newer.snapshot());
        assertThat(opened.recovered().log().firstIndex()).isEqualTo(9);
        assertThat(opened.recovered().log().lastIndex()).isEqualTo(8);
        opened.storage().persist(TestRecords.write(d.log.subList(8, 10)));
        assertThat(open(image.powerLost()).recovered().log().lastIndex()).isEqualTo(10);
    }

    @Test
    void dropsDamagedSnapshotAndUsesOlderSnapshot() throws IOException {
        d.append(9, 100);
        PeerSnapshot older = PeerSnapshot.after(d.log.get(4));
        PeerSnapshot newer = PeerSnapshot.after(d.log.get(7));
        for (PeerSnapshot taken : List.of(older, newer)) {
            d.storage().snapshots().stage(taken.snapshot(), 0, taken.bytes());
            d.storage().snapshots().install(taken.snapshot(), new BlobMachine(new byte[0]), false);
        }
        CrashableFiles image = d.idle().files.powerLost();
        image.bytes(newer.file())[newer.bytes().length / 2] ^= 1;
        assertThat(refused(image)).hasMessageContaining("raftctl log rebuild --data-dir");
        CrashableFiles both = image.powerLost();
        LogRebuild done = rebuild(image);
        assertThat(done.dropped()).contains(newer.file()).doesNotContain(older.file());
        assertThat(done.basis()).isEqualTo(older.snapshot());
        assertThat(open(image).recovered().snapshot()).isEqualTo(older.snapshot());
        both.bytes(older.file())[older.bytes().length / 2] ^= 1;
        assertThat(rebuild(both).basis()).isNull();
        assertThat(open(both).recovered().snapshot()).isNull();
        assertThat(both.list("snapshots")).isEmpty();
    }

    @Test
    void refusesToDeleteIntactLog() {
        verdict(d.append(3, 40).idle().files.powerLost(), Verdict.REFUSED, "nothing is damaged");
        verdict(new TestDirectory().files, Verdict.REFUSED, "nothing is damaged");
    }

    /** A second rebuild changes nothing, whether or not the node has started in between. */
    @Test
    void rebuildIsIdempotent() {
        CrashableFiles image = damaged();
        rebuild(image);
        verdict(image, Verdict.UNCHANGED, "start the node");
        open(image);
        verdict(image.powerLost(), Verdict.UNCHANGED, "start the node");
    }

    @Test
    void withoutItsHardStateANodeMustBeReplaced() {
        CrashableFiles missing = damaged();
        CrashableFiles corrupt = missing.powerLost();
        CrashableFiles withoutIdentity = missing.powerLost();
        missing.remove(HardStateFile.NAME);
        verdict(missing, Verdict.TOO_MUCH_LOST, "hardstate", "member replace");
        corrupt.bytes(HardStateFile.NAME)[9] ^= 1;
        corrupt.bytes(HardStateFile.NAME)[HardStateFile.COPY + 9] ^= 1;
        verdict(corrupt, Verdict.TOO_MUCH_LOST, "hardstate", "member replace");
        withoutIdentity.remove(Identity.FILE);
        verdict(withoutIdentity, Verdict.TOO_MUCH_LOST, "identity", "member replace");
    }

    /**
     * An outdated hard state file is treated like a lost file, because the node may have voted
     * since it was written.
     */
    @Test
    void nodeWithStaleHardStateMustBeReplaced() {
        byte[] old = d.files.bytes(HardStateFile.NAME).clone();
        d.append(3, 400);
        d.storage()
                .persist(TestRecords.write(
                        new HardState(2, null), entries(last(d.log), 2, 1, 25_000)));
        d.storage().persist(TestRecords.write(entries(last(d.log), 2, 2, 25_000)));
        d.storage().persist(TestRecords.write(entries(last(d.log), 2, 4, 25_000)));
        CrashableFiles image = damaged(d.idle().files.powerLost());
        image.put(HardStateFile.NAME, old);
        verdict(
                image,
                Verdict.TOO_MUCH_LOST,
                "hardstate: term 1 is older than term 2",
                "member replace");
    }

    @Test
    void refusesNodeThatIsNotAMember() {
        CrashableFiles withoutCluster = new CrashableFiles();
        open(withoutCluster);
        verdict(withoutCluster, Verdict.REFUSED, "does not belong to a cluster");
        d.storage().retire();
        verdict(damagedAnyway(d.files.powerLost()), Verdict.REFUSED, "was removed");
    }

    private static CrashableFiles damagedAnyway(CrashableFiles image) {
        image.bytes(FIRST)[SegmentHeader.BYTES + 20] ^= 1;
        return image;
    }

    @Test
    void aSegmentOfAnotherClusterIsNotDeleted() {
        CrashableFiles image = damaged();
        long next = last(d.log).index() + 1;
        SegmentHeader theirs = new SegmentHeader(new UUID(9, 9), next, 1, 1, false, 1);
        image.put(theirs.file(), theirs.encode());
        verdict(image, Verdict.REFUSED, "belongs to cluster", "move this file out");
    }

    /** The other voters must be able to elect a leader while this replica does not vote. */
    @Test
    void refusesWhenOtherVotersLackQuorum() {
        verdict(damagedMember(0), Verdict.REFUSED, "only voter", "snapshot restore");
        verdict(
                damagedMember(1),
                Verdict.REFUSED,
                "2 are needed",
                "1 of 2 voters would be left",
                "cannot vote");
        rebuild(damagedMember(2));
    }

    @Test
    void leaderOverrulesTheVotersThatADamagedLogLists() {
        assertThat(LogRebuild.find(damagedMember(0), (cluster, node) -> cluster.equals(CLUSTER))
                        .verdict())
                .isEqualTo(Verdict.READY);
    }

    /**
     * Returns the damaged directory of a voter. {@code others} is the number of other voters in the
     * cluster.
     */
    private static CrashableFiles damagedMember(int others) {
        CrashableFiles files = new CrashableFiles();
        Opened opened = open(files);
        List<Member> voters = new ArrayList<>();
        voters.add(new Member(opened.recovered().self(), "n1:1"));
        for (int i = 0; i < others; i++) {
            voters.add(new Member(new ReplicaId("m" + i, new UUID(i, 5)), "m" + i + ":1"));
        }
        Entry genesis = Entry.genesis(CLUSTER, Configuration.of(voters), 0);
        opened.storage().form(CLUSTER, genesis);
        opened.storage().persist(TestRecords.write(VOTED, entries(genesis, 1, 9, 9_000)));
        opened.storage().idle();
        CrashableFiles image = files.powerLost();
        image.bytes(FIRST)[SegmentHeader.BYTES + 3000] ^= 1;
        return image;
    }

    /** After any crash, the directory either still fails to open or is marked as rebuilding. */
    @Case("S43")
    @Test
    void crashDuringRebuildNeverHidesLoss() {
        damaged();
        crashAtEveryChange(damaged(d.files.powerLost()));
        crashAtEveryChange(damaged(d.files.powerLost(), d.newest()));
    }

    /**
     * Crashes a rebuild at each of its disk operations. The risky case is damage in the newest
     * segment: once that segment is deleted, the remaining log looks intact.
     */
    private static void crashAtEveryChange(CrashableFiles before) {
        Set<Boolean> outcomes = new HashSet<>();
        for (int n = 1; ; n++) {
            CrashableFiles image = before.powerLost();
            image.faults().crashAt(n);
            boolean crashed = crashes(() -> LogRebuild.find(image).run(image, false));
            for (CrashableFiles after : afterCrash(image, n)) {
                outcomes.add(rebuildHasStarted(after, "change " + n));
            }
            if (!crashed) {
                break;
            }
        }
        assertThat(outcomes).containsExactlyInAnyOrder(true, false);
    }

    private static boolean crashes(Runnable work) {
        try {
            work.run();
            return false;
        } catch (Crash crash) {
            return true;
        }
    }

    private static List<CrashableFiles> afterCrash(CrashableFiles image, int seed) {
        List<CrashableFiles> after = new ArrayList<>(List.of(image.killed(), image.powerLost()));
        for (int i = 0; i < POWER_LOSSES; i++) {
            after.add(image.powerLost(new Random(seed * 31L + i)));
        }
        return after;
    }

    private static boolean rebuildHasStarted(CrashableFiles image, String when) {
        Opened opened;
        try {
            opened = open(image);
        } catch (StorageFailure failure) {
            assertThat(failure.kind()).as(when).isEqualTo(Kind.CORRUPT);
            assertThat(LogRebuild.find(image).verdict()).as(when).isEqualTo(Verdict.READY);
            return false;
        }
        assertThat(opened.recovered().rebuilding()).as(when).isTrue();
        assertThat(opened.recovered().hardState()).as(when).isEqualTo(VOTED);
        Opened again = open(image.powerLost());
        assertThat(again.recovered()).as(when).isEqualTo(opened.recovered());
        return true;
    }

    /** After any crash, the replica is either still marked as rebuilding or has its whole log. */
    @Case("S43")
    @Test
    void crashDuringCatchUpNeverHidesLoss() {
        CrashableFiles before = damaged();
        rebuild(before);
        List<Entry> log = List.copyOf(d.log);
        Set<Boolean> outcomes = new HashSet<>();
        for (int n = 1; ; n++) {
            CrashableFiles image = before.powerLost();
            image.faults().crashAt(n);
            boolean crashed = crashes(() -> {
                DataDirectory storage = open(image).storage();
                storage.persist(TestRecords.write(new HardState(2, N2), log.subList(0, 5)));
                storage.persist(TestRecords.write(log.subList(5, log.size())));
                storage.persist(List.of(new Write(3, null, null, List.of(), false)));
                storage.close();
            });
            for (CrashableFiles after : afterCrash(image, n)) {
                Opened opened = open(after);
                boolean rebuilding = opened.recovered().rebuilding();
                outcomes.add(rebuilding);
                assertThat(rebuilding || all(opened).equals(log))
                        .as("change %d", n)
                        .isTrue();
            }
            if (!crashed) {
                break;
            }
        }
        assertThat(outcomes).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void startupDropsLogDamagedDuringRebuild() {
        CrashableFiles image = damaged();
        rebuild(image);
        Opened opened = open(image);
        opened.storage().persist(TestRecords.write(d.log));
        opened.storage().close();
        CrashableFiles again = image.powerLost();
        again.bytes(FIRST)[SegmentHeader.BYTES + 200] ^= 1;
        Opened begun = open(again);
        assertThat(begun.recovered().rebuilding()).isTrue();
        assertThat(begun.recovered().log().lastIndex()).isZero();
        assertThat(begun.notes())
                .anyMatch(note -> note.startsWith("log: started a new log; moved "));
        begun.storage().persist(TestRecords.write(List.of(GENESIS)));
    }

    private static long recoverable(CrashableFiles image) throws IOException {
        OfflineReplica replica = OfflineReplica.read(StartPreview.withMostData(image));
        return requireNonNull(replica.end()).index();
    }

    /** A start takes over from a rebuild that has crashed, and must delete nothing either. */
    @Case("S43")
    @Test
    void recoveryFindsTheOldLogAfterACrashAtAnyChange() throws IOException {
        damaged();
        for (String file : d.files.list("log").subList(1, 3)) {
            CrashableFiles before = damaged(d.files.powerLost(), "log/" + file);
            long intact = recoverable(before);
            boolean crashed = true;
            for (int n = 1; crashed; n++) {
                CrashableFiles image = before.powerLost();
                image.faults().crashAt(n);
                crashed = crashes(() -> LogRebuild.find(image).run(image, false));
                for (CrashableFiles after : List.of(image.killed(), image.powerLost())) {
                    assertThat(recoverable(after)).as("change %d", n).isEqualTo(intact);
                    rebuildHasStarted(after, "change " + n);
                    assertThat(recoverable(after)).as("start after %d", n).isEqualTo(intact);
                }
            }
        }
    }

    @Case("S43")
    @Test
    void oldLogStaysUntilTheNodeHasCaughtUp() throws IOException {
        damaged();
        CrashableFiles image = damaged(d.files.powerLost(), d.newest());
        long intact = recoverable(image);
        rebuild(image);
        DataDirectory storage = open(image).storage();
        storage.persist(TestRecords.write(d.log.subList(0, 2)));
        DamagedFiles.clear(image);
        assertThat(recoverable(image)).isEqualTo(intact);

        storage.persist(TestRecords.write(d.log.subList(2, d.log.size())));
        assertThat(recoverable(image)).isEqualTo(last(d.log).index()).isGreaterThan(intact);
        storage.persist(List.of(new Write(3, null, null, List.of(), false)));
        DamagedFiles.clear(image);
        assertThat(image.list("damaged")).isEmpty();
    }

    @Case("S43")
    @Test
    void oldLogGivesWayOnALowDiskOnlyOnceALeaderSuppliesEntries() throws IOException {
        CrashableFiles image = damaged();
        rebuild(image);
        image.space().setFree(1 << 20);
        DataDirectory storage = open(image).storage();
        storage.archive().prune(0);
        assertThat(image.list("damaged")).hasSizeGreaterThan(3);
        storage.persist(TestRecords.write(d.log.subList(0, 2)));
        storage.archive().prune(0);
        assertThat(image.list("damaged")).isEmpty();
    }
}
