package io.raftd.raft;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that replicas detect incompatible histories. In each test, n3 is restored from an older
 * copy of its directory and votes twice in term 2. That term therefore has two leaders, first n1
 * and then n2.
 */
class DivergenceTest {
    private final TestCluster cluster = TestCluster.of(3);
    private final List<Event> events = new ArrayList<>();

    /**
     * Makes n1 and n2 each lead term 2 and commit different entries at the same indexes.
     * Afterwards, n1 is down.
     */
    private void committedTwice(String... commands) {
        cluster.elect("n2");
        cluster.elapse(TestCluster.HEARTBEAT);
        HardState earlier = cluster.at("n3").disk.hardState();
        TermLog copy = cluster.at("n3").disk.log();
        cluster.isolate("n2");
        cluster.elect("n1");
        assertThat(cluster.raft("n1").term()).isEqualTo(2);
        for (String command : commands) {
            cluster.propose("n1", "of n1: " + command);
            cluster.settle();
        }
        cluster.elapse(TestCluster.HEARTBEAT);

        cluster.safety.voteForgotten();
        cluster.crash("n1");
        cluster.heal();
        cluster.putBack("n3", earlier, copy);
        cluster.crash("n2");
        cluster.start("n2");
        cluster.elect("n2");
        assertThat(cluster.raft("n2").term()).isEqualTo(2);
        for (String command : commands) {
            cluster.propose("n2", "of n2: " + command);
            cluster.settle();
        }
        cluster.elapse(TestCluster.HEARTBEAT);
        cluster.onTurn = (replica, ready) -> events.addAll(ready.events());
    }

    @Case("S46")
    @Test
    void heartbeatRevealsDivergence() {
        committedTwice("a", "b");
        TermLog own = cluster.at("n1").disk.log();
        cluster.start("n1");
        cluster.elapse(2 * TestCluster.HEARTBEAT);
        long end = cluster.raft("n1").lastIndex();
        assertThat(events).contains(new Event.Diverged(2, TestCluster.id("n2"), end));
        assertThat(cluster.raft("n1").hasDiverged()).isTrue();

        cluster.propose("n2", "later");
        cluster.elapse(10 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.leader()).isEqualTo("n2");
        assertThat(cluster.raft("n2").commit()).isEqualTo(end + 1);
        assertThat(cluster.at("n1").disk.log()).as("n1 keeps its own log").isEqualTo(own);
        assertThat(events)
                .as("the divergence is reported only once per term")
                .filteredOn(e -> e instanceof Event.Diverged)
                .hasSize(1);
    }

    /**
     * An AppendEntries message may lack the checksum of the preceding entry. The follower must then
     * detect the divergence from the message's entries alone.
     */
    @Test
    void rejectsEntriesFromDivergedLeader() {
        committedTwice("a", "b");
        cluster.start("n1");
        cluster.lose(m -> m instanceof Message.AppendEntries a && a.entries().isEmpty());
        TermLog other = cluster.at("n2").disk.log();
        long end = cluster.raft("n1").lastIndex();
        cluster.step(appendEntries(
                TestCluster.id("n2"), TestCluster.id("n1"), 2, 1, 0, end, 0, 0, other.from(2)));
        assertThat(cluster.raft("n1").hasDiverged()).isTrue();
        assertThat(cluster.at("n1").disk.log()).isNotEqualTo(other);
    }

    @Test
    void detectsSecondLeaderInSameTerm() {
        committedTwice();
        Message.AppendEntries heartbeat = appendEntries(
                TestCluster.id("n1"), TestCluster.id("n2"), 2, 1, 0, 1, 0, 0, List.of());
        cluster.step(heartbeat);
        assertThat(events).contains(new Event.Diverged(2, TestCluster.id("n1"), 0));
        assertThat(cluster.leader()).isEqualTo("n2");
        cluster.elapse(20 * TestCluster.ELECTION_TIMEOUT);
        assertThat(cluster.raft("n2").hasDiverged())
                .as("the divergence alarm clears eventually")
                .isFalse();
    }

    /**
     * Suppose that a leader is restored from an older copy and wins the same term again. A follower
     * may then acknowledge entries that the leader no longer has.
     */
    @Test
    void detectsAcknowledgementBeyondLeadersLog() {
        committedTwice("a", "b");
        long end = cluster.raft("n2").lastIndex();
        cluster.step(appendReply(TestCluster.id("n3"), TestCluster.id("n2"), 2, end + 1, 0));
        assertThat(events).contains(new Event.Diverged(2, TestCluster.id("n3"), end + 1));
        assertThat(cluster.raft("n2").hasDiverged()).isTrue();
    }

    @Test
    void detectsSnapshotFromDivergedLeader() {
        committedTwice("a", "b");
        Snapshot snapshot = cluster.takeSnapshot("n2");
        cluster.start("n1");
        cluster.step(new Message.InstallSnapshot(
                TestCluster.id("n2"), TestCluster.id("n1"), 2, snapshot, 0, new byte[0], 0, 0));
        assertThat(cluster.raft("n1").hasDiverged()).isTrue();
    }
}
