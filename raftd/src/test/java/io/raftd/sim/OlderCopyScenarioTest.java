package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.Scenario.term;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.names.MemberState;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Simulated scenarios in which an operator replaces a node's files with an outdated copy. */
class OlderCopyScenarioTest {
    private final Scenario cluster = Scenario.of(3);
    private final SimNode node = cluster.followers().get(0);
    private final SimNode other = cluster.followers().get(1);
    private final DurableState disk =
            cluster.world().invariants().watch(replica(node)).durableState();
    private final SortedMap<String, byte[]> files = node.files().image();
    private final List<Entry> log = disk.log();

    /**
     * Commits writes that reach only the leader and {@code node}. Then replaces the files of
     * {@code node} with a copy from before those writes.
     */
    private void writeAndLose(boolean logOnly) {
        cluster.isolate(other);
        for (int i = 0; i < 5; i++) {
            cluster.write();
        }
        cluster.run(SECOND);
        SortedMap<String, byte[]> newest = node.files().image();
        node.kill();
        if (logOnly) {
            files.keySet().removeIf(file -> !file.startsWith("log/"));
            newest.keySet().removeIf(file -> file.startsWith("log/"));
            newest.putAll(files);
            node.files().replace(newest);
        } else {
            node.files().replace(files);
        }
        disk.putBack(log, logOnly);
    }

    private void assertFullRecovery() {
        cluster.network().heal();
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.await(
                "the node has rebuilt its log", 10 * LONGEST_TIMEOUT, () -> !disk.isRebuilding());
        cluster.world().settle();
        cluster.world().agree();
        assertThat(lastIndex(node)).isEqualTo(lastIndex(cluster.leader()));
    }

    /**
     * {@code node} must neither vote nor lead until it has its lost entries back. The simulator's
     * invariants check this rule.
     */
    @Case("S45")
    @Test
    void leaderResendsLostEntries() {
        writeAndLose(false);
        node.start();
        cluster.await("the leader resends the lost entries", SECOND, () -> !disk.isRebuilding());
        cluster.leader().kill();
        assertFullRecovery();
    }

    /**
     * The leader is down, and both followers lack committed entries: {@code node} lost them, and
     * {@code other} never received them. The two must not elect a leader.
     */
    @Case("S45")
    @Test
    void nodeThatDetectsLostEntriesDoesNotVote() {
        writeAndLose(true);
        SimNode leader = cluster.leader();
        leader.kill();
        node.start();
        cluster.network().heal();
        cluster.run(10 * LONGEST_TIMEOUT);
        assertThat(status(node).state()).isEqualTo(MemberState.REBUILDING);
        assertThat(cluster.world().leader()).isNull();
        assertFullRecovery();
    }

    /**
     * An outdated copy can make a node forget its vote and vote again, so one term can get two
     * leaders. To imitate this, the test runs two identical simulations and elects a different
     * leader in each. It then delivers the heartbeats of one simulation to the other.
     */
    @Case("S46")
    @Test
    void divergedHistoriesAreDetectedAndNoNodeExits() {
        Scenario another = Scenario.of(3);
        List<Message> heartbeats = lead(another, another.nodes().get(other.endpoint()));
        lead(cluster, node);
        assertThat(heartbeats).isNotEmpty().allMatch(m -> m.term() == term(node));

        SimNode voter = cluster.followers().get(0);
        voter.kill();
        cluster.isolate(voter);
        voter.start();
        cluster.world().invariants().foreignHistory();
        heartbeats.forEach(cluster::deliver);
        cluster.run(HEARTBEAT);
        assertThat(status(node).alarms().diverged())
                .as("the leader detects the divergence")
                .isTrue();
        assertThat(status(voter).alarms().diverged())
                .as("a voter without a leader detects the divergence")
                .isTrue();
        cluster.network().heal();
        cluster.write();
        assertThat(cluster.leader()).isSameAs(node);
        cluster.world().agree();
    }

    /**
     * Makes {@code next} the leader of term 2 and commits one write. Returns the heartbeats that
     * {@code next} sends afterwards.
     */
    private static List<Message> lead(Scenario cluster, SimNode next) {
        cluster.transfer(cluster.leader(), next.id());
        cluster.await(
                "the target of the transfer leads",
                ELECTION_TIMEOUT,
                () -> cluster.world().leader() == next);
        cluster.write();
        cluster.run(SECOND);
        List<Message> sent = cluster.watch(m -> m instanceof AppendEntries);
        cluster.run(SECOND / 5);
        return sent;
    }
}
