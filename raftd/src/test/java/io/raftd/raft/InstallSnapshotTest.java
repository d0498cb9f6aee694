package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.PlainMessages.appendReply;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallReply;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a follower catches up from a snapshot when the entries that it needs are no longer in
 * the leader's log (Raft dissertation, chapter 5).
 */
class InstallSnapshotTest {
    private static final ReplicaId N1 = TestCluster.id("n1");
    private static final ReplicaId N3 = TestCluster.id("n3");

    /** Uses 100-byte chunks, keeps one entry at compaction, and caches almost no entries. */
    private static final Settings SMALL = new Settings(
            TestCluster.SETTINGS.electionTimeout(),
            TestCluster.SETTINGS.heartbeat(),
            1000,
            1000,
            100,
            1000,
            100,
            1);

    private final TestCluster cluster = new TestCluster(SMALL, "n1", "n2", "n3");

    /** Makes n3 miss ten entries, compacts the logs of n1 and n2, and returns their snapshot. */
    private Snapshot leaveN3Behind() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.isolate("n3");
        proposeTo("n1", 10);
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        Snapshot taken = cluster.takeSnapshot("n1");
        assertThat(cluster.takeSnapshot("n2")).isEqualTo(taken);
        assertThat(cluster.raft("n1").firstIndex()).isEqualTo(taken.index());
        return taken;
    }

    @Case("S20/compaction")
    @Test
    void sendsSnapshotInChunksToLaggingFollower() {
        Snapshot taken = leaveN3Behind();
        List<InstallSnapshot> sent = new ArrayList<>();
        cluster.lose(m -> {
            if (m instanceof InstallSnapshot i) {
                sent.add(i);
            }
            return false;
        });
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        Raft n3 = cluster.raft("n3");
        assertThat(n3.snapshot()).isEqualTo(taken);
        assertThat(n3.firstIndex()).isEqualTo(taken.index() + 1);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
        assertThat(sent)
                .hasSizeGreaterThan(5)
                .allSatisfy(
                        i -> assertThat(i.bytes().length).isLessThanOrEqualTo(SMALL.chunkBytes()));
        long bytes = sent.stream().mapToLong(i -> i.bytes().length).sum();
        assertThat(bytes)
                .as("each byte of the snapshot is sent only once")
                .isEqualTo(taken.bytes());
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
    }

    /**
     * After the transfer, the leader must switch from probing the follower's log to normal
     * replication, even though no new entry was proposed.
     */
    @Case("S24")
    @Test
    void replicationResumesAfterSnapshot() {
        leaveN3Behind();
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        Progress n3 = cluster.at("n1").role(Leader.class).progress(N3);
        assertThat(n3).isNotNull();
        assertThat(n3.isProbing()).isFalse();
        assertThat(n3.match()).isEqualTo(cluster.raft("n1").lastIndex());
        cluster.network.clear();
        cluster.propose("n1", "more");
        assertThat(cluster.take(AppendEntries.class, m -> m.to().equals(N3)))
                .singleElement()
                .satisfies(m -> assertThat(m.entries()).hasSize(1));
    }

    /**
     * n3 starts a pre-vote while loading the snapshot. The snapshot's configuration enables the
     * read lease. The leader may still hold that lease, so n3 must abandon the pre-vote.
     */
    @Test
    void honorsLeaseLearnedFromSnapshot() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.isolate("n3");
        cluster.lease("n1", new ReadLease(10 * TestCluster.ELECTION_TIMEOUT, 250_000));
        proposeTo("n1", 10);
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        Snapshot taken = cluster.takeSnapshot("n1");
        cluster.lose(m -> {
            boolean last = m instanceof InstallSnapshot i
                    && i.offset() + i.bytes().length == taken.bytes();
            cluster.at("n3").disk.stalled |= last;
            return false;
        });
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.at("n3").disk.stalled).isTrue();
        cluster.isolate("n1");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(Event.RoleName.PRECANDIDATE);
        cluster.at("n3").disk.stalled = false;
        cluster.settle();
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(cluster.raft("n3").roleName()).isEqualTo(Event.RoleName.FOLLOWER);
    }

    /** The follower may have installed an older snapshot from another leader. */
    @Case("S24")
    @Test
    void transferStopsOnceFollowerCanContinueFromLog() {
        Snapshot taken = leaveN3Behind();
        cluster.lose(m -> m instanceof InstallSnapshot);
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(taken);
        cluster.turn(
                "n1", raft -> raft.step(appendReply(N3, N1, raft.term(), taken.index() - 1, 0)));
        assertThat(cluster.raft("n1").snapshotsInUse()).isEmpty();
    }

    /** Lets n1 see one answer of n3, and returns the chunks that it sends on that alone. */
    private List<InstallSnapshot> chunksAfter(InstallReply answer) {
        List<InstallSnapshot> sent = new ArrayList<>();
        cluster.lose(m -> m instanceof InstallSnapshot i && (i.bytes().length == 0 || sent.add(i)));
        cluster.step(answer);
        cluster.settle();
        return sent;
    }

    private InstallReply answer(Snapshot snapshot, long offset, long sent) {
        long term = cluster.raft("n1").term();
        return new InstallReply(
                N3, N1, term, snapshot.index(), snapshot.term(), offset, sent, false);
    }

    @Case("S58/window")
    @Test
    void streamsChunksAndGoesBackOnceAfterALoss() {
        Snapshot taken = beginATransfer();

        assertThat(chunksAfter(answer(taken, 0, 0))).hasSizeGreaterThan(4);
        assertThat(chunksAfter(answer(taken, 100, 100))).noneMatch(chunk -> chunk.offset() < 500);
        assertThat(chunksAfter(answer(taken, 100, 300)))
                .extracting(InstallSnapshot::offset)
                .containsExactly(100L);
        assertThat(chunksAfter(answer(taken, 100, 400))).as("the same loss").isEmpty();
        assertThat(chunksAfter(answer(taken, 200, 200))).hasSizeGreaterThan(2);
    }

    /** Breaks the link during the transfer. Returns the number of bytes that n3 has stored. */
    private int breakOff() {
        int[] sent = new int[1];
        cluster.lose(m -> m instanceof InstallSnapshot && ++sent[0] >= 4);
        cluster.elapse(TestCluster.HEARTBEAT);
        int staged = cluster.at("n3").disk.staged();
        assertThat(staged).isPositive();
        assertThat(cluster.raft("n3").snapshot()).isNull();
        return staged;
    }

    /** Heals the network and returns a counter of the snapshot bytes sent from now on. */
    private long[] countBytes() {
        long[] bytes = new long[1];
        cluster.lose(m -> {
            bytes[0] += m instanceof InstallSnapshot i ? i.bytes().length : 0;
            return false;
        });
        return bytes;
    }

    @Test
    void interruptedTransferResumes() {
        Snapshot taken = leaveN3Behind();
        int staged = breakOff();
        long[] bytes = countBytes();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(bytes[0]).isEqualTo(taken.bytes() - staged);
    }

    @Test
    void transferResumesAfterReceiverRestarts() {
        Snapshot taken = leaveN3Behind();
        int staged = breakOff();
        cluster.crash("n3");
        cluster.start("n3");
        long[] bytes = countBytes();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(bytes[0]).isEqualTo(taken.bytes() - staged);
    }

    /**
     * A new leader can resume the transfer, because the snapshot for a given index is identical on
     * all nodes.
     */
    @Test
    void newLeaderResumesTransfer() {
        Snapshot taken = leaveN3Behind();
        int staged = breakOff();
        cluster.crash("n1");
        long[] bytes = countBytes();
        cluster.elect("n2");
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(bytes[0]).isEqualTo(taken.bytes() - staged);
    }

    @Test
    void deletedSnapshotIsReplacedByNewest() {
        Snapshot taken = leaveN3Behind();
        cluster.lose(m -> m instanceof InstallReply);
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.propose("n1", "more");
        cluster.settle();
        Snapshot newest = cluster.takeSnapshot("n1");
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(taken);
        cluster.turn(
                "n1",
                raft -> raft.chunkRead(
                        new Ready.ChunkRead(N3, taken, 0, SMALL.chunkBytes()), null));
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(newest);
        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    /** Starts a snapshot transfer from n1 to n3, and drops n3's progress reports. */
    private Snapshot beginATransfer() {
        Snapshot taken = leaveN3Behind();
        cluster.lose(m -> m instanceof InstallReply);
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(taken);
        return taken;
    }

    private void proposeTo(String leader, int entries) {
        for (int i = 0; i < entries; i++) {
            cluster.propose(leader, "entry " + i);
            cluster.settle();
        }
    }

    /**
     * The leader keeps the entries that follow the snapshot in transit, even after taking newer
     * snapshots.
     */
    @Test
    void keepsEntriesAfterSnapshotBeingSent() {
        Snapshot taken = beginATransfer();
        for (int i = 0; i < 3; i++) {
            proposeTo("n1", 5);
            cluster.takeSnapshot("n1");
            assertThat(cluster.raft("n1").firstIndex()).isLessThanOrEqualTo(taken.index() + 1);
        }
        cluster.heal();
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(cluster.at("n3").applied).isEqualTo(cluster.at("n1").applied);
    }

    @Test
    void ignoresReplyAboutAnotherSnapshot() {
        Snapshot taken = beginATransfer();
        Ready ready = cluster.turn("n1", raft -> {
            long term = raft.term();
            raft.step(
                    new InstallReply(N3, N1, term, taken.index() - 1, taken.term(), 100, 0, false));
            raft.step(
                    new InstallReply(N3, N1, term, taken.index(), taken.term() - 1, 100, 0, false));
        });
        assertThat(ready.chunkReads()).isEmpty();
        ready = cluster.turn(
                "n1",
                raft -> raft.step(new InstallReply(
                        N3, N1, raft.term(), taken.index(), taken.term(), 100, 0, false)));
        assertThat(ready.chunkReads()).hasSize(1);
    }

    /**
     * The transfer switches to a newer snapshot while the leader is reading a chunk of the old
     * snapshot.
     */
    @Test
    void dropsChunkOfReplacedSnapshot() {
        Snapshot taken = beginATransfer();
        proposeTo("n1", 1);
        Snapshot newest = cluster.takeSnapshot("n1");
        Ready.ChunkRead first = new Ready.ChunkRead(N3, taken, 0, SMALL.chunkBytes());
        cluster.turn("n1", raft -> raft.chunkRead(first, null));
        assertThat(cluster.raft("n1").snapshotsInUse()).containsExactly(newest);
        Ready ready = cluster.turn("n1", raft -> raft.chunkRead(first, new byte[100]));
        assertThat(ready.messages())
                .allSatisfy(m -> assertThat(m).isNotInstanceOf(InstallSnapshot.class));
    }

    /**
     * The log is compacted while the leader reads entries from disk. By the end of the read, the
     * entry that precedes those entries is no longer in the log.
     */
    @Test
    void dropsFetchedEntriesThatWereCompacted() {
        leaveN3Behind();
        cluster.lose(m -> m instanceof InstallSnapshot);
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        Progress n3 = cluster.at("n1").role(Leader.class).progress(N3);
        assertThat(n3).isNotNull();
        long next = n3.next();
        long first = cluster.raft("n1").firstIndex();
        assertThat(next).isLessThan(first);
        List<Entry> old = cluster.at("n1").disk.log().slice(next, first);
        Ready ready = cluster.turn(
                "n1", raft -> raft.fetched(new Fetch(N3, next, SMALL.maxAppendBytes()), old));
        assertThat(ready.messages())
                .allSatisfy(m -> assertThat(m).isNotInstanceOf(AppendEntries.class));
    }

    @Test
    void heartbeatsContinueDuringTransfer() {
        leaveN3Behind();
        cluster.lose(m -> m instanceof InstallSnapshot);
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n3").term()).isEqualTo(cluster.raft("n1").term());
        assertThat(cluster.raft("n3").leader()).isEqualTo(N1);
        assertThat(cluster.raft("n1").peers())
                .filteredOn(p -> p.replica().equals(N3))
                .singleElement()
                .satisfies(p -> assertThat(p.active()).isTrue());
    }

    /** Returns n3 as a standalone follower in term 2, not connected to the test cluster. */
    private Raft follower(TermLog log) {
        Raft n3 = new Raft(
                N3,
                SMALL,
                bound -> 0,
                new StoredState(new HardState(2, null), null, log.summary()),
                0);
        n3.ready(true);
        return n3;
    }

    private InstallSnapshot install(Snapshot snapshot, long term) {
        return new InstallSnapshot(N1, N3, term, snapshot, 0, new byte[0], 0, 0);
    }

    @Case("S22")
    @Test
    void snapshotOfCommittedEntriesChangesNothing() {
        TermLog log = cluster.log(1, 1, 2, 2);
        Raft n3 = follower(log);
        n3.step(append("n1", "n3", 2, 5, log, 4));
        n3.ready(true);
        for (int i = 0; i < 2; i++) {
            n3.step(install(log.snapshot(3), 2));
            Ready ready = n3.ready(true);
            assertThat(ready.chunk()).isNull();
            assertThat(ready.write()).isNull();
            assertThat(ready.messages())
                    .containsExactly(
                            new InstallReply(N3, N1, 2, 3, 1, 0, 0, true),
                            appendReply(N3, N1, 2, 5, 0));
        }
        assertThat(n3.install(log.snapshot(4))).isFalse();
        assertThat(n3.lastIndex()).isEqualTo(5);
        assertThat(n3.commit()).isEqualTo(4);
        assertThat(n3.ready(true).write()).isNull();
    }

    @Case("S23")
    @Test
    void keepsLogThatMatchesSnapshot() {
        TermLog log = cluster.log(1, 1, 2, 2);
        Raft n3 = follower(log);
        n3.step(append("n1", "n3", 2, 1, 1, log, 1));
        n3.ready(true);
        assertThat(n3.install(log.snapshot(4))).isTrue();
        Ready ready = n3.ready(true);
        assertThat(ready.write()).isNull();
        assertThat(ready.messages()).containsExactly(appendReply(N3, N1, 2, 4, 0));
        assertThat(n3.lastIndex()).isEqualTo(5);
        assertThat(n3.commit()).isEqualTo(4);
        n3.step(append("n1", "n3", 2, 5, log, 5));
        assertThat(n3.commit()).isEqualTo(5);
    }

    @Test
    void discardsLogThatConflictsWithSnapshot() {
        TermLog leaders = cluster.log(1, 1, 2, 2);
        Raft n3 = follower(cluster.log(1, 1, 1, 1, 1));
        n3.step(append("n1", "n3", 2, 1, 1, leaders, 1));
        n3.ready(true);
        Snapshot snapshot = leaders.snapshot(5);
        assertThat(n3.install(snapshot)).isTrue();
        Ready ready = n3.ready(true);
        assertThat(ready.write()).isEqualTo(new Write(1, null, snapshot, List.of()));
        assertThat(ready.events()).contains(new Event.SnapshotInstalled(2, 5, 2));
        assertThat(ready.messages()).containsExactly(appendReply(N3, N1, 2, 5, 0));
        assertThat(n3.firstIndex()).isEqualTo(6);
        assertThat(n3.lastIndex()).isEqualTo(5);
        assertThat(n3.lastTerm()).isEqualTo(2);
        assertThat(n3.durableIndex()).isEqualTo(5);
        TermLog more = leaders.and(2);
        n3.step(append("n1", "n3", 2, 5, more, 6));
        Ready next = n3.ready(true);
        assertThat(next.write()).isEqualTo(new Write(2, null, null, more.from(6)));
        assertThat(next.committed()).isEqualTo(more.from(6));
        assertThat(n3.termAt(5)).isEqualTo(2);
    }

    /** The discarded log contains an uncommitted configuration. */
    @Test
    void discardingLogResetsConfiguration() {
        TermLog leaders = cluster.log(1, 2, 2);
        byte[] four =
                ConfigurationCodec.encode(TestCluster.members(List.of("n1", "n2", "n3", "n4")));
        Raft n3 = follower(cluster.log(1).and(EntryType.CONFIGURATION, 1, four));
        assertThat(n3.configurationIndex()).isEqualTo(3);
        n3.step(append("n1", "n3", 2, 1, 1, leaders, 1));
        assertThat(n3.install(leaders.snapshot(4))).isTrue();
        assertThat(n3.configurationIndex()).isEqualTo(1);
        assertThat(n3.configuration()).isEqualTo(cluster.members());
        assertThat(n3.ready(true).events())
                .contains(new Event.ConfigurationChanged(2, 1, cluster.members()));
    }

    /** The follower was still writing its own snapshot when the leader's newer snapshot arrived. */
    @Test
    void olderLocalSnapshotDoesNotReplaceInstalledOne() {
        TermLog log = cluster.log(1, 1, 2, 2);
        Raft n3 = follower(log);
        n3.step(append("n1", "n3", 2, 5, log, 3));
        n3.ready(true);
        assertThat(n3.install(log.snapshot(4))).isTrue();
        n3.snapshotTaken(log.snapshot(3), 0);
        assertThat(n3.snapshot()).isEqualTo(log.snapshot(4));
    }

    /** Writes that started before the snapshot was installed belong to the discarded log. */
    @Test
    void writesFromBeforeLogResetDoNotAdvanceDurableIndex() {
        TermLog leaders = cluster.log(1, 3, 3);
        TermLog own = cluster.log(1);
        Raft n3 = follower(own);
        n3.step(append("n1", "n3", 2, 2, own.and(2, 2, 2, 2), 1));
        assertThat(n3.ready(true).write()).isNotNull();
        n3.step(install(leaders.snapshot(4), 3));
        assertThat(n3.ready(true).write()).isNotNull();
        assertThat(n3.install(leaders.snapshot(4))).isTrue();
        n3.step(append("n1", "n3", 3, 4, leaders.and(3, 3), 4));
        assertThat(n3.ready(true).write()).isNotNull();
        n3.persisted(2);
        assertThat(n3.durableIndex()).isEqualTo(4);
        n3.persisted(3);
        assertThat(n3.durableIndex()).isEqualTo(6);
    }

    /**
     * The new term must be stored before any chunk of the snapshot. Otherwise, a crash could leave
     * a snapshot whose term is higher than the stored term.
     */
    @Test
    void nothingIsStagedBeforeTheTermIsDurable() {
        Raft n3 = follower(cluster.log(1));
        InstallSnapshot m = install(cluster.log(1, 3, 3).snapshot(4), 3);
        n3.step(m);
        assertThat(n3.ready(true).chunk()).isNull();
        n3.persisted(1);
        n3.step(m);
        assertThat(n3.ready(true).chunk()).isNotNull();
        n3.step(m);
        assertThat(n3.ready(true).chunk())
                .as("the follower stores only one chunk at a time")
                .isNull();
        n3.staged(-1);
        n3.step(m);
        assertThat(n3.ready(true).chunk()).isNotNull();
    }

    @Test
    void rejectsSnapshotFromStaleTerm() {
        Raft n3 = follower(cluster.log(1));
        n3.step(install(cluster.log(1, 1, 1).snapshot(4), 1));
        Ready ready = n3.ready(true);
        assertThat(ready.chunk()).isNull();
        assertThat(ready.messages())
                .singleElement()
                .satisfies(m -> assertThat(m.term()).isEqualTo(2));
    }

    @Case("S26")
    @Test
    void aSnapshotHoldsTheConfigurationOfItsIndex() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.isolate("n1");
        cluster.join("n4");
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        assertThat(cluster.raft("n1").configurationIndex()).isEqualTo(3);
        Snapshot taken = cluster.takeSnapshot("n1");
        assertThat(taken.index()).isEqualTo(2);
        assertThat(cluster.raft("n1").pointAt(cluster.at("n1").applied.get(1)))
                .isEqualTo(taken.point());
        assertThat(taken.point().configurationIndex()).isEqualTo(1);
        assertThat(taken.point().configuration()).isEqualTo(cluster.raft("n2").configuration());
    }

    /** The previous configuration exists only in the snapshot. */
    @Case("S26/truncation")
    @Test
    void truncationRevertsToSnapshotConfiguration() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        proposeTo("n1", 5);
        cluster.takeSnapshot("n1");
        assertThat(cluster.raft("n1").firstIndex()).isGreaterThan(1);
        cluster.isolate("n1");
        cluster.join("n4");
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        cluster.settle();
        cluster.crash("n1");
        cluster.start("n1");
        assertThat(cluster.raft("n1").configuration().current().learners()).hasSize(1);
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        cluster.heal();
        cluster.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n1").configuration())
                .isEqualTo(TestCluster.members(List.of("n1", "n2", "n3")));
        assertThat(cluster.raft("n1").configurationIndex()).isEqualTo(1);
    }

    @Test
    void newLearnerStartsFromSnapshot() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        proposeTo("n1", 5);
        Snapshot taken = cluster.takeSnapshot("n1");
        cluster.join("n4");
        cluster.change("n1", List.of("n1", "n2", "n3"), List.of("n4"));
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n4").snapshot()).isEqualTo(taken);
        assertThat(cluster.at("n4").applied).isEqualTo(cluster.at("n1").applied);
        cluster.crash("n4");
        cluster.start("n4");
        assertThat(cluster.raft("n4").commit()).isEqualTo(taken.index());
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.at("n4").applied).isEqualTo(cluster.at("n1").applied);
    }

    /**
     * The leader searches backwards for a matching entry, but knows no entry before firstIndex - 1.
     * If the logs still conflict there, the leader must send a snapshot.
     */
    @Test
    void snapshotResolvesConflictAtStartOfLog() {
        Settings keepsNothing = new Settings(
                SMALL.electionTimeout(), SMALL.heartbeat(), 1000, 1000, 100, 1000, 100, 0);
        TestCluster three =
                new TestCluster(keepsNothing, "n1: 1 2 2 2", "n2: 1 2 2 2", "n3: 1 1 1 1 1 1 1");
        three.isolate("n3");
        three.elect("n1");
        three.elapse(3 * TestCluster.ELECTION_TIMEOUT);
        Snapshot taken = three.takeSnapshot("n1");
        assertThat(three.raft("n1").firstIndex()).isEqualTo(taken.index() + 1);
        three.heal();
        three.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(three.raft("n3").snapshot()).isEqualTo(taken);
        assertThat(three.at("n3").applied).isEqualTo(three.at("n1").applied);
    }

    /**
     * The leader keeps the entries that a follower needs, but only while that follower responds.
     */
    @Test
    void keepsEntriesThatResponsiveFollowerNeeds() {
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.takeSnapshot("n1");
        cluster.lose(m -> m instanceof AppendEntries a
                && a.to().equals(N3)
                && !a.entries().isEmpty());
        proposeTo("n1", 10);
        cluster.elapse(TestCluster.HEARTBEAT);
        long first = cluster.raft("n1").firstIndex();
        cluster.takeSnapshot("n1");
        assertThat(cluster.raft("n1").firstIndex()).isEqualTo(3).isGreaterThanOrEqualTo(first);
        cluster.isolate("n3");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        proposeTo("n1", 5);
        long index = cluster.takeSnapshot("n1").index();
        assertThat(cluster.raft("n1").firstIndex()).isEqualTo(index);
    }
}
