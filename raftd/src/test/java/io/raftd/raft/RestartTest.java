package io.raftd.raft;

import static io.raftd.raft.Messages.append;
import static io.raftd.raft.Messages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.LogSummary.TermStart;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.RequestVote;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;
import io.raftd.raft.model.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which state survives a crash, and how a replica restarts from that state (Raft paper 5.1
 * and 5.2, dissertation 3.8).
 */
class RestartTest {
    private final TestCluster cluster = TestCluster.of(3);

    private VoteReason answer(RequestVote m) {
        cluster.step(m);
        cluster.persist(m.to().node());
        return cluster.take(VoteReply.class).get(0).reason();
    }

    @Case("S1")
    @Test
    void voteSurvivesCrash() {
        cluster.step(requestVote("n2", "n1", 5, cluster.log()));
        cluster.persist("n1");
        assertThat(cluster.take(VoteReply.class)).hasSize(1);
        cluster.crash("n1");
        cluster.start("n1");
        cluster.step(requestVote("n3", "n1", 5, cluster.log(4, 4)));
        cluster.step(requestVote("n2", "n1", 5, cluster.log()));
        assertThat(cluster.take(VoteReply.class))
                .extracting(VoteReply::reason)
                .containsExactly(VoteReason.ALREADY_VOTED, VoteReason.GRANTED);
        assertThat(cluster.at("n1").disk.hardState())
                .isEqualTo(new HardState(5, TestCluster.id("n2")));
    }

    @Case("S2")
    @Test
    void voteIsSentOnlyOnceDurable() {
        cluster.step(requestVote("n2", "n1", 5, cluster.log()));
        assertThat(cluster.network).isEmpty();
        cluster.at("n1").disk.begin();
        assertThat(cluster.network).isEmpty();
        cluster.crash("n1");
        cluster.start("n1");
        assertThat(cluster.raft("n1").term()).isZero();
        cluster.step(requestVote("n3", "n1", 5, cluster.log()));
        cluster.persist("n1");
        assertThat(cluster.take(VoteReply.class))
                .containsExactly(new VoteReply(
                        TestCluster.id("n1"), TestCluster.id("n3"), 5, VoteReason.GRANTED));
    }

    @Case("S2")
    @Test
    void voteRequestsAreSentOnlyOnceTermIsDurable() {
        cluster.turn(
                "n1", raft -> raft.step(timeoutNow(TestCluster.id("n2"), TestCluster.id("n1"), 0)));
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
        assertThat(cluster.network).isEmpty();
        cluster.persist("n1");
        assertThat(cluster.take(RequestVote.class)).hasSize(2);
    }

    @Test
    void dropsHeldReplyWhenTermAdvances() {
        cluster.step(requestVote("n2", "n1", 5, cluster.log()));
        cluster.at("n1").disk.begin();
        cluster.step(requestVote("n3", "n1", 6, cluster.log()));
        cluster.persist("n1");
        assertThat(cluster.network).isEmpty();
        cluster.persist("n1");
        assertThat(cluster.take(VoteReply.class))
                .containsExactly(new VoteReply(
                        TestCluster.id("n1"), TestCluster.id("n3"), 6, VoteReason.GRANTED));
    }

    @Test
    void adoptedTermIsDurableBeforeReplying() {
        cluster.step(append("n2", "n1", 3, 1, cluster.log(3), 1));
        assertThat(cluster.network).isEmpty();
        cluster.persist("n1");
        assertThat(cluster.take(AppendReply.class)).hasSize(1);
        assertThat(cluster.at("n1").disk.hardState()).isEqualTo(new HardState(3, null));
    }

    @Test
    void restartsAsFollowerWithOnlyFirstEntryCommitted() {
        TestCluster cluster = TestCluster.of("n1@4: 1 1 3", "n2");
        Raft n1 = cluster.raft("n1");
        assertThat(n1.roleName()).isEqualTo(Event.RoleName.FOLLOWER);
        assertThat(n1.leader()).isNull();
        assertThat(n1.term()).isEqualTo(4);
        assertThat(n1.lastTerm()).isEqualTo(3);
        assertThat(n1.durableIndex()).isEqualTo(4);
        assertThat(n1.commit()).isEqualTo(1);
        cluster.settle();
        assertThat(cluster.at("n1").applied).isEqualTo(cluster.log().entries());
    }

    @Test
    void appliesUpToStoredCommitIndexWithoutLeader() {
        TermLog log = cluster.log(1, 1, 3);
        LogSummary all = log.summary();
        Raft raft = new Raft(
                TestCluster.id("n1"),
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(
                        new HardState(3, null),
                        null,
                        new LogSummary(
                                1, 0, 4, all.lastCrc(), 0, all.terms(), all.configurations(), 3)),
                0);
        assertThat(raft.commit()).isEqualTo(3);
        Fetch fetch = raft.ready(true).fetches().get(0);
        raft.fetched(fetch, log.entries());
        assertThat(raft.ready(true).committed()).isEqualTo(log.slice(1, 3));
        assertThat(raft.leader()).isNull();
    }

    @Test
    void rejectsCommitIndexBeyondLog() {
        LogSummary all = cluster.log(1, 1).summary();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LogSummary(
                        1, 0, 3, all.lastCrc(), 0, all.terms(), all.configurations(), 4))
                .withMessage("the commit index 4 is after the log's last index 3");
    }

    /** The replica may have heard from a leader just before the crash (dissertation 4.2.3). */
    @Test
    void aRestartedReplicaActsAsIfItHadJustHeardALeader() {
        cluster.elapse(TestCluster.ELECTION_TIMEOUT - 1);
        RequestVote m = PlainMessages.requestVote(
                TestCluster.id("n2"), TestCluster.id("n1"), 1, 1, 0, false);
        assertThat(answer(m)).isEqualTo(VoteReason.LEADER_ALIVE);
        cluster.skip(1);
        assertThat(answer(m)).isEqualTo(VoteReason.GRANTED);
    }

    @Test
    void emptyLogHasCommitIndexZero() {
        Raft raft = new Raft(
                TestCluster.id("n1"),
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(
                        HardState.NONE, null, LogSummary.empty(Entry.chainSeed(TermLog.CLUSTER))),
                0);
        assertThat(raft.commit()).isZero();
        raft.advance(raft.nextTick(), 0);
        assertThat(raft.ready(true).messages()).isEmpty();
        assertThat(raft.roleName()).isEqualTo(Event.RoleName.FOLLOWER);
    }

    @Test
    void rejectsLogWithTermAboveStoredTerm() {
        assertThatIllegalStateException()
                .isThrownBy(() -> TestCluster.of("n1@2: 1 3"))
                .withMessage("the log's last term 3 exceeds the stored term 2");
    }

    @Test
    void reappliesLogFromDiskInBatches() {
        Settings small = new Settings(
                TestCluster.SETTINGS.electionTimeout(),
                TestCluster.SETTINGS.heartbeat(),
                150,
                300,
                0,
                150);
        TestCluster cluster = new TestCluster(small, "n1: 1 1 1 1 1 1 1 1 1", "n2", "n3");
        cluster.elect("n1");
        cluster.elapse(TestCluster.HEARTBEAT);
        TermLog all = cluster.at("n1").disk.log();
        assertThat(all.last()).isEqualTo(11);
        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(cluster.at(node).applied).isEqualTo(all.entries());
        }
    }

    @Test
    void readsTheNextBatchWhileOneIsAppliedUnlessThatExceedsTheLimit() {
        TermLog log = cluster.log(1, 1, 1);
        LogSummary all = log.summary();
        List<Entry> second = log.slice(2, 2);
        Raft raft = new Raft(
                TestCluster.id("n1"),
                new Settings(3, 1, 150, 300, 0, second.get(0).length()),
                bound -> 0,
                new StoredState(
                        new HardState(1, null),
                        null,
                        new LogSummary(
                                1, 0, 4, all.lastCrc(), 0, all.terms(), all.configurations(), 3)),
                0);
        raft.fetched(raft.ready(true).fetches().get(0), log.slice(1, 1));
        assertThat(raft.ready(true).fetches()).as("beside a large entry").isEmpty();
        raft.fetched(raft.ready(true).fetches().get(0), second);
        Ready ready = raft.ready(true);
        assertThat(ready.committed()).isEqualTo(second);
        assertThat(ready.fetches()).extracting(Fetch::from).containsExactly(3L);
        raft.fetched(ready.fetches().get(0), log.slice(3, 4));
        assertThat(raft.ready(true).fetches()).as("after the commit index").isEmpty();
    }

    /** Compacted entries are committed, so they match the log of every leader. */
    @Test
    void acceptsAppendThatStartsBeforeFirstIndex() {
        TermLog log = cluster.log(1, 1, 1, 1);
        LogSummary whole = log.summary();
        LogSummary stored = new LogSummary(
                3, 1, 5, whole.lastCrc(), 0, List.of(new TermStart(3, 1)), List.of());
        Raft raft = new Raft(
                TestCluster.id("n1"),
                TestCluster.SETTINGS,
                bound -> 0,
                new StoredState(new HardState(1, null), log.snapshot(2), stored),
                0);
        assertThat(raft.commit()).isEqualTo(2);
        raft.step(append("n2", "n1", 1, 1, log.and(1), 6));
        Ready ready = raft.ready(true);
        assertThat(raft.commit()).isEqualTo(6);
        assertThat(ready.write()).isEqualTo(new Write(1, null, null, log.and(1).from(6)));
        assertThat(ready.fetches()).extracting(Fetch::from).containsExactly(3L);
    }

    @Test
    void aFetchFromBeforeATruncationIsNotApplied() {
        TestCluster cluster = TestCluster.of("n1: 1 1", "n2", "n3");
        TestReplica n1 = cluster.at("n1");
        cluster.turn("n1", raft -> {});
        n1.disk.begin();
        TermLog leaders = cluster.log(2, 2);
        cluster.step(append("n2", "n1", 2, 1, leaders, 3));
        cluster.lose(m -> true);
        cluster.settle();
        assertThat(n1.applied).isEqualTo(leaders.entries());
    }
}
