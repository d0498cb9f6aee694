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
import io.raftd.node.NodeStatus.State;
import io.raftd.raft.Entry;
import io.raftd.raft.Message;
import io.raftd.raft.Message.AppendEntries;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Nodes whose operator puts an older copy of their files back. */
class OlderCopyScenarioTest {
    private final Scenario cluster = Scenario.of(3);
    private final SimNode node = cluster.followers().get(0);
    private final SimNode other = cluster.followers().get(1);
    private final DurableState disk =
            cluster.world().invariants().watch(replica(node)).shadow();
    private final SortedMap<String, byte[]> files = node.files().image();
    private final List<Entry> log = disk.log();

    /** The node and its leader alone have what is written, and the node loses it. */
    private void writeAndLose(boolean withTheLogAlone) {
        cluster.isolate(other);
        for (int i = 0; i < 5; i++) {
            cluster.write();
        }
        cluster.run(SECOND);
        SortedMap<String, byte[]> newest = node.files().image();
        node.kill();
        if (withTheLogAlone) {
            files.keySet().removeIf(file -> !file.startsWith("log/"));
            newest.keySet().removeIf(file -> file.startsWith("log/"));
            newest.putAll(files);
            node.files().replace(newest);
        } else {
            node.files().replace(files);
        }
        disk.putBack(log, withTheLogAlone);
    }

    private void expectAllAgain() {
        cluster.network().heal();
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.await("it has its log", 10 * LONGEST_TIMEOUT, () -> !disk.isRebuilding());
        cluster.world().settle();
        cluster.world().agree();
        assertThat(lastIndex(node)).isEqualTo(lastIndex(cluster.leader()));
    }

    /** That it neither votes nor leads before is checked by the world. */
    @Case("S45")
    @Test
    void theLeaderTellsANodeWhatItHasLost() {
        writeAndLose(false);
        node.start();
        cluster.await("the leader gives it back", SECOND, () -> !disk.isRebuilding());
        cluster.leader().kill();
        expectAllAgain();
    }

    /** Nobody is there to tell it; with the third node it would be a majority. */
    @Case("S45")
    @Test
    void aNodeThatKnowsOfItsLossElectsNobody() {
        writeAndLose(true);
        SimNode leader = cluster.leader();
        leader.kill();
        node.start();
        cluster.network().heal();
        cluster.run(10 * LONGEST_TIMEOUT);
        assertThat(status(node).state()).isEqualTo(State.REBUILDING);
        assertThat(cluster.world().leader()).isNull();
        expectAllAgain();
    }

    /**
     * A forgotten vote gives a term two leaders. Each world has one of them, up to which both are
     * the same; then the messages of one reach the other.
     */
    @Case("S46")
    @Test
    void twoHistoriesOfOneTermAreNoticedAndEndNobody() {
        Scenario another = Scenario.of(3);
        List<Message> heartbeats = lead(another, another.nodes().get(other.place()));
        lead(cluster, node);
        assertThat(heartbeats).isNotEmpty().allMatch(m -> m.term() == term(node));

        SimNode voter = cluster.followers().get(0);
        voter.kill();
        cluster.isolate(voter);
        voter.start();
        cluster.world().invariants().foreignHistory();
        heartbeats.forEach(cluster::deliver);
        cluster.run(HEARTBEAT);
        assertThat(status(node).alarms().diverged()).as("the leader knows").isTrue();
        assertThat(status(voter).alarms().diverged())
                .as("who follows nobody knows")
                .isTrue();
        cluster.network().heal();
        cluster.write();
        assertThat(cluster.leader()).isSameAs(node);
        cluster.world().agree();
    }

    /** {@code next} leads the second term, and writes; what it sends when all is written. */
    private static List<Message> lead(Scenario cluster, SimNode next) {
        cluster.transfer(cluster.leader(), next.id());
        cluster.await("it leads", ELECTION_TIMEOUT, () -> cluster.world().leader() == next);
        cluster.write();
        cluster.run(SECOND);
        List<Message> sent = cluster.watch(m -> m instanceof AppendEntries);
        cluster.run(SECOND / 5);
        return sent;
    }
}
