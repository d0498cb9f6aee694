package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.names.MemberState;
import io.raftd.node.LostFiles.Stage;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message;
import io.raftd.sim.files.FreeSpace;
import io.raftd.sim.files.Operation;
import io.raftd.testing.TestRun;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios in which another program deletes or cuts the files of running nodes. */
class LostFilesScenarioTest {
    private static final byte[] VALUE = "v".repeat(3000).getBytes(UTF_8);

    private static Stage stage(SimNode node) {
        return status(node).alarms().lostFiles().stage();
    }

    private static List<String> files(SimNode node, String pattern) {
        return node.files().image().keySet().stream()
                .filter(name -> name.matches(pattern))
                .toList();
    }

    private static void fill(Scenario cluster, int writes) {
        for (int i = 0; i < writes; i++) {
            CapturedReply<Result> reply = cluster.put(cluster.leader(), "k" + i % 7, VALUE);
            cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
        }
    }

    /** Each start compares the disk with all that the node has reported as durable. */
    private static void restartAll(Scenario cluster) {
        cluster.nodes().forEach(SimNode::losePower);
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        cluster.world().agree();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestRun.scaled(12));
    }

    @Case("S60")
    @ParameterizedTest
    @MethodSource("seeds")
    void nothingIsLostWhicheverFilesGoOnWhicheverNodes(long seed) {
        SeededRandom random = new SeededRandom(seed);
        Scenario cluster =
                new Scenario(SimPlan.withShortTail(seed, random.pick(List.of(1, 3, 3, 5))));
        fill(cluster, random.below(200));
        for (int round = 0; round < 6; round++) {
            if (random.withProbability(0.4)) {
                cluster.isolate(random.pick(cluster.nodes()));
            }
            for (int step = 0; step < 40; step++) {
                cluster.nodes().forEach(node -> offerWrite(cluster, node));
                if (random.withProbability(0.15)) {
                    DiskFaults.cleanUp(random.pick(cluster.nodes()), random);
                }
                cluster.run(random.exponential(random.pick(List.of(1L, 150L)) * MILLISECOND));
            }
            cluster.network().heal();
        }
        cluster.run(10 * SECOND);
        assertThat(cluster.nodes())
                .allMatch(node -> node.starts() == 1 && stage(node) == Stage.NONE);
        restartAll(cluster);
    }

    /** A node that is busy or does not lead refuses the write. */
    private static void offerWrite(Scenario cluster, SimNode node) {
        byte[] put = CommandCodec.encode(
                new Proposal(cluster.stamp(node), new Command.Put(new byte[1], VALUE)));
        node.offer(new Input.Propose(put, new CapturedReply<>()));
    }

    @Case("S60")
    @Test
    void idleNodeNoticesWithinSeconds() {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 1));
        fill(cluster, 150);
        cluster.run(10 * SECOND);
        files(cluster.leader(), ".*[.]snap").forEach(cluster.leader().files()::remove);
        cluster.run(4 * SECOND);
        assertThat(files(cluster.leader(), "snapshots/.*[.]snap")).hasSize(1);
        restartAll(cluster);
    }

    @Case("S60")
    @Test
    void followerThatNeedsLostEntriesGetsASnapshotFromTheSameLeader() {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 3));
        SimNode leader = cluster.leader();
        SimNode lagging = cluster.followers().get(0);
        long term = cluster.highestTerm();
        for (int round = 0; round < 2; round++) {
            cluster.isolate(lagging);
            fill(cluster, 50);
            if (round == 0) {
                leader.files().remove(files(leader, "log/.*").get(0));
            }
            cluster.network().heal();
            cluster.await(
                    "it catches up", 5 * SECOND, () -> appliedIndex(lagging) == lastIndex(leader));
        }
        assertThat(cluster.highestTerm()).isEqualTo(term);
        restartAll(cluster);
    }

    /** After a restart, a node has no entry in memory. */
    @Case("S60")
    @Test
    void nodeThatCannotRepairItsLogRebuildsIt() {
        Scenario cluster = Scenario.of(3);
        SimNode node = cluster.followers().get(0);
        fill(cluster, 5);
        cluster.isolate(node);
        node.kill();
        node.files().remove("commit");
        node.startIfDown();
        cluster.run(SECOND);
        files(node, "log/.*").forEach(file -> node.files().cut(file, 0));

        cluster.await(
                "it starts again", 10 * SECOND, () -> node.starts() == 3 && node.status() != null);
        assertThat(status(node).state()).isEqualTo(MemberState.REBUILDING);
        cluster.network().heal();
        cluster.await(
                "it votes again", 5 * SECOND, () -> status(node).state() == MemberState.MEMBER);
        restartAll(cluster);
    }

    @Case("S60")
    @Test
    void repairWaitsForSpace() {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 1));
        SimNode node = cluster.leader();
        fill(cluster, 50);
        files(node, "log/.*").forEach(node.files()::remove);
        node.files().space().setFree(0);
        cluster.await("it is stuck", 5 * SECOND, () -> stage(node) == Stage.STUCK);
        node.files().space().setFree(FreeSpace.AMPLE);
        cluster.await("it has its files", 10 * SECOND, () -> stage(node) == Stage.NONE);
        restartAll(cluster);
    }

    @Test
    void writesNeedAQuorumWhoseRepairIsNotStuck() {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 3));
        SimNode first = cluster.leader();
        fill(cluster, 200);
        cluster.run(SECOND);
        getStuck(cluster, first);
        cluster.run(3 * SECOND);
        SimNode leader = cluster.leader();
        assertThat(leader).isNotSameAs(first);
        fill(cluster, 3);

        SimNode second = cluster.nodes().stream()
                .filter(node -> node != first && node != leader)
                .findFirst()
                .orElseThrow();
        getStuck(cluster, second);
        cluster.run(SECOND);
        CapturedReply<Result> write = cluster.put(leader, "k");
        cluster.run(SECOND);
        assertThat(write.refusal()).isEqualTo(Refusal.Reason.NO_SPACE);

        cluster.nodes().forEach(node -> node.files().faults().fail(Set.of(), () -> {}));
        cluster.await(
                "they have their files",
                120 * SECOND,
                () -> stage(first) == Stage.NONE && stage(second) == Stage.NONE);
        cluster.run(SECOND);
        fill(cluster, 3);
        restartAll(cluster);
    }

    /** Below level 4, a snapshot contains the history. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void compactionUnblocksARepairWhoseSnapshotLacksTheHistory(int victims) {
        Scenario cluster = Scenario.ofRelease(3, 3);
        commit(cluster, new MvccCommand.LimitHistory(MvccCommand.SMALL_HISTORY_BYTES));
        fill(cluster, 300);
        cluster.run(SECOND);
        List<SimNode> struck = victims == 1 ? cluster.followers().subList(0, 1) : cluster.nodes();
        for (SimNode node : struck) {
            files(node, "(history|snapshots)/.*").forEach(node.files()::remove);
        }
        cluster.await(
                "they cannot go on",
                60 * SECOND,
                () -> struck.stream().allMatch(node -> stage(node) == Stage.NEEDS_COMPACTION));
        cluster.run(3 * SECOND);

        long revision = requireNonNull(cluster.leader().process())
                .services()
                .store()
                .reader()
                .revision();
        commit(cluster, new MvccCommand.Compact(revision));
        cluster.await(
                "they have their files",
                60 * SECOND,
                () -> struck.stream().allMatch(node -> stage(node) == Stage.NONE));
        restartAll(cluster);
    }

    private static void commit(Scenario cluster, MvccCommand command) {
        CapturedReply<Result> reply = new CapturedReply<>();
        byte[] encoded = CommandCodec.encode(new Proposal(SessionStamp.NONE, command));
        cluster.leader().offer(new Input.Propose(encoded, reply));
        cluster.await("the command succeeds", 5 * SECOND, () -> reply.value() != null);
    }

    /** Deletes the node's snapshot, and lets each new one fail although the disk has space. */
    private static void getStuck(Scenario cluster, SimNode node) {
        node.files().faults().fail(Set.of(Operation.RENAME), () -> {});
        files(node, "snap.*").forEach(node.files()::remove);
        cluster.await("it is stuck", 60 * SECOND, () -> stage(node) == Stage.STUCK);
    }

    @Case("S60/directory")
    @Test
    void leaderWithoutItsIdentityWithdrawsUntilThatIsBack() {
        Scenario cluster = Scenario.of(3);
        SimNode node = cluster.leader();
        fill(cluster, 3);
        byte[] identity = node.files().image().get("identity");
        node.files().remove("identity");
        cluster.await("it notices", 4 * SECOND, () -> stage(node) == Stage.DIRECTORY);
        long operations = node.files().operations();
        List<Message> sent = cluster.watch(message -> message.from().equals(replica(node)));
        CapturedReply<Result> write = cluster.put(node, "k");
        cluster.run(5 * SECOND);
        fill(cluster, 3);

        assertThat(write.refusal()).isEqualTo(Refusal.Reason.NO_LEADER);
        assertThat(sent).isEmpty();
        assertThat(node.files().operations()).isEqualTo(operations);

        SortedMap<String, byte[]> whole = node.files().image();
        whole.put("identity", identity);
        node.files().replace(whole);
        cluster.await(
                "it catches up",
                5 * SECOND,
                () -> appliedIndex(node) == lastIndex(cluster.leader()));
        restartAll(cluster);
    }
}
