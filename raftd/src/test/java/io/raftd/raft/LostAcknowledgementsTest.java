package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a replica recovers after losing entries that it had acknowledged, without noticing the
 * loss. This happens when the end of the log is damaged, or when the data directory is restored
 * from an older copy.
 */
class LostAcknowledgementsTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    private final TestCluster cluster = TestCluster.of(3);
    private final List<Event> events = new ArrayList<>();

    /** Elects n1, then commits entries 5 and 6 while n2 is isolated. */
    private void committedByTwo() {
        cluster.elect("n1");
        cluster.propose("n1", "a", "b");
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.isolate("n2");
        cluster.propose("n1", "c", "d");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n1").commit()).isEqualTo(6);
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(6);
        cluster.onTurn = (replica, ready) -> events.addAll(ready.events());
    }

    /** Restarts n3 with a log that ends at index {@code last}. */
    private void putBack(long last) {
        ManualDisk disk = cluster.at("n3").disk;
        cluster.putBack("n3", disk.hardState(), new TermLog(disk.log().slice(1, last)));
    }

    @Case("S45")
    @Test
    void detectsLossAndResendsEntries() {
        committedByTwo();
        putBack(4);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(events).contains(new Event.EntriesLost(1, 6, 4), new Event.Rebuilt(1, 6));
        assertThat(cluster.at("n3").disk.log()).isEqualTo(cluster.at("n1").disk.log());
        assertThat(cluster.raft("n3").isRebuilding()).isFalse();
        assertThat(cluster.at("n3").disk.isRebuilding()).isFalse();
        assertThat(cluster.raft("n1").term()).isEqualTo(1);
    }

    /** With n3's vote, n2 could become leader although n2 lacks committed entries. */
    @Case("S45")
    @Test
    void doesNotVoteUntilEntriesAreRecovered() {
        committedByTwo();
        cluster.lose(m -> m.from().equals(N1)
                && m instanceof Message.AppendEntries a
                && !a.entries().isEmpty());
        putBack(4);
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").isRebuilding()).isTrue();
        cluster.crash("n1");
        cluster.heal();
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isNull();
        cluster.start("n1");
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.at("n2").applied).isEqualTo(cluster.at("n1").applied);
        assertThat(cluster.raft("n3").isRebuilding()).isFalse();
    }

    @Test
    void rebuildingFlagSurvivesRestart() {
        committedByTwo();
        cluster.lose(m -> m.from().equals(N1)
                && m instanceof Message.AppendEntries a
                && !a.entries().isEmpty());
        putBack(4);
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        cluster.crash("n3");
        cluster.crash("n1");
        cluster.start("n3");
        cluster.heal();
        assertThat(cluster.raft("n3").isRebuilding()).isTrue();
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isNull();
    }

    @Test
    void reelectedLeaderRemembersAcknowledgements() {
        committedByTwo();
        cluster.crash("n3");
        cluster.elapse(2 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isNull();
        cluster.lose(m -> m.to().node().equals("n3") && m instanceof Message.AppendEntries);
        putBack(4);
        cluster.elapse(5 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(cluster.raft("n1").term()).isGreaterThan(1);
        cluster.heal();
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        assertThat(events).contains(new Event.EntriesLost(cluster.raft("n1").term(), 6, 4));
    }

    /**
     * An older copy of a log can be longer than the current log. The copy may hold uncommitted
     * entries that a later leader replaced.
     */
    @Test
    void detectsOldCopyWithReplacedEntries() {
        committedByTwo();
        HardState earlier = cluster.at("n3").disk.hardState();
        TermLog copy = cluster.at("n3").disk.log().and(1, 1, 1);
        cluster.crash("n1");
        cluster.start("n1");
        cluster.elect("n1");
        cluster.propose("n1", "e");
        cluster.elapse(TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").durableIndex()).isEqualTo(8);
        cluster.putBack("n3", earlier, copy);
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(events).contains(new Event.EntriesLost(2, 8, 9), new Event.Rebuilt(2, 8));
        assertThat(cluster.at("n3").disk.log()).isEqualTo(cluster.at("n1").disk.log());
    }

    /**
     * The leader's messages tell a replica which index it has acknowledged. A delayed message can
     * only carry a lower index, so it never suggests a loss.
     */
    @Test
    void delayedMessagesCauseNoFalseAlarm() {
        List<Message> sent = new ArrayList<>();
        cluster.onTurn = (replica, ready) -> sent.addAll(ready.messages());
        cluster.elect("n1");
        for (int i = 0; i < 5; i++) {
            cluster.propose("n1", "x" + i);
            cluster.elapse(TestCluster.HEARTBEAT);
        }
        cluster.onTurn = (replica, ready) -> events.addAll(ready.events());
        cluster.crash("n3");
        cluster.start("n3");
        sent.forEach(cluster::step);
        cluster.settle();
        assertThat(events).noneMatch(e -> e instanceof Event.EntriesLost);
    }

    @Case("S45")
    @Test
    void confirmsNoReadUntilEntriesAreRecovered() {
        committedByTwo();
        cluster.lose(m -> m.to().node().equals("n2")
                || m instanceof Message.AppendEntries a && !a.entries().isEmpty());
        putBack(4);
        long read = cluster.read("n1");
        cluster.elapse(3 * TestCluster.HEARTBEAT);
        assertThat(cluster.raft("n3").isRebuilding()).isTrue();
        assertThat(cluster.answer("n1", read)).isNull();
        cluster.heal();
        cluster.isolate("n2");
        cluster.elapse(4 * TestCluster.HEARTBEAT);
        assertThat(cluster.answer("n1", read)).isEqualTo(new Ready.ReadGrant(read, 6L));
    }
}
