package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.LostFiles.Stage;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulated scenarios in which the repair of a node's files crashes, or cannot succeed. The
 * simulator compares what each start finds with all that the node has reported as durable.
 */
@Tag(Sample.TAG)
class RepairScenarioTest {
    private static final long MINUTE = 60 * SECOND;

    private static void fill(Scenario cluster, int writes) {
        for (int i = 0; i < writes; i++) {
            CapturedReply<Result> reply =
                    cluster.put(cluster.leader(), "k" + i % 7, new byte[3000]);
            cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
        }
    }

    /** Returns a cluster whose leader has a snapshot, with so many writes before and after it. */
    private static Scenario cluster(int voters, int before, int after) {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, voters));
        fill(cluster, before);
        cluster.leader().offer(new Input.TakeSnapshot(Long.MAX_VALUE, new CapturedReply<>()));
        cluster.run(SECOND / 10);
        fill(cluster, after);
        cluster.run(SECOND);
        return cluster;
    }

    private static Stage stage(SimNode node) {
        return status(node).alarms().lostFiles().stage();
    }

    private static void readLog(SimNode node) {
        node.offer(new Input.VerifyLog(lastIndex(node), new CapturedReply<>()));
    }

    private static void restartAll(Scenario cluster) {
        cluster.nodes().forEach(SimNode::losePower);
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        cluster.world().agree();
    }

    /** What happens to the log of a running node. */
    enum Harm {
        /** The newest segment cannot be read until the crash. */
        READ_ERROR,
        /** No file of the log can be read until the crash, not even a new one. */
        UNREADABLE_VOLUME,
        /** A bit of the newest segment flips, so a start may need the other voters. */
        DAMAGE
    }

    @Case("S60/crash")
    @ParameterizedTest
    @CsvSource({
        "1, READ_ERROR",
        "3, READ_ERROR",
        "1, UNREADABLE_VOLUME",
        "3, UNREADABLE_VOLUME",
        "3, DAMAGE"
    })
    void crashAtEachWriteOfARepairLosesNothing(int voters, Harm harm) {
        for (int before : List.of(5, 25, 30).subList(0, Sample.of(1, 3))) {
            int write = 0;
            while (crashes(cluster(voters, before, 30 - before), harm, write)) {
                write += Sample.of(11, 1);
            }
            assertThat(write).isGreaterThan(10);
        }
    }

    /** Returns false if the repair has ended, or has stopped, before that write. */
    private static boolean crashes(Scenario cluster, Harm harm, int write) {
        SimNode node = cluster.leader();
        ReplicaId self = replica(node);
        long acknowledged = appliedIndex(node);
        SortedMap<String, byte[]> intact = node.files().image();
        String newest = intact.subMap("log/", "log0").lastKey();
        if (harm == Harm.UNREADABLE_VOLUME) {
            node.files().faults().failReads(file -> file.startsWith("log/"));
        } else {
            node.files().rot(newest, 5000, harm == Harm.READ_ERROR);
        }
        node.offer(new Input.VerifyLog(acknowledged - 9, new CapturedReply<>()));
        cluster.await("it notices", 3 * SECOND, () -> stage(node) != Stage.NONE);
        node.files().faults().killAfter(write);
        cluster.await(
                "the repair ends",
                5 * SECOND,
                () -> !node.isUp() || stage(node) != Stage.REWRITING);
        boolean crashed = !node.isUp();

        node.cancelCrash();
        node.losePower();
        node.files().faults().failReads(file -> false);
        node.files().list("log").forEach(name -> node.files().rot("log/" + name, -1, true));
        if (harm == Harm.DAMAGE) {
            node.damage().startDamaged(intact);
            if (node.damage().isDamaged()) {
                assertThat(node.damage().dropLog(self, new SeededRandom(write))).isTrue();
            }
        }
        node.startIfDown();
        cluster.world().settle();
        cluster.await("it has all", 5 * SECOND, () -> appliedIndex(node) >= acknowledged);
        cluster.world().agree();
        return crashed;
    }

    /** Returns a list that gets the name of each file that the node publishes from now on. */
    private static List<String> published(SimNode node, String prefix) {
        List<String> files = new ArrayList<>();
        node.files().faults().watch((operation, file) -> {
            if (operation == Operation.RENAME && file.startsWith(prefix)) {
                files.add(file);
            }
        });
        return files;
    }

    @Case("S60/ends")
    @ParameterizedTest
    @CsvSource({"1, log/", "3, log/", "1, hardstate", "3, hardstate"})
    void repairThatGetsNoFurtherSaysSoAndPauses(int voters, String unreadable) {
        Scenario cluster = cluster(voters, 20, 10);
        SimNode node = cluster.leader();
        List<String> rewrites = published(node, unreadable);
        node.files().faults().failReads(file -> file.startsWith(unreadable));
        readLog(node);
        cluster.await("it gives up", 3 * SECOND, () -> stage(node) == Stage.STUCK);
        assertThat(rewrites).hasSize(3);
        assertThat(status(node).alarms().lostFiles().text()).contains("Input/output error");

        cluster.run(MINUTE);
        assertThat(rewrites).hasSize(8);
        assertThat(stage(node)).isEqualTo(Stage.STUCK);
        if (voters == 1) {
            CapturedReply<Result> write = cluster.put(node, "k");
            CapturedReply<?> read = cluster.get(node, "k0");
            cluster.run(SECOND);
            assertThat(write.refusal()).isEqualTo(Refusal.Reason.NO_SPACE);
            assertThat(write.message()).startsWith("full or unusable disk on n1");
            assertThat(read.value()).isNotNull();
        } else {
            fill(cluster, 3);
        }

        node.files().faults().failReads(file -> false);
        cluster.await("it has its files", MINUTE, () -> stage(node) == Stage.NONE);
        assertThat(node.starts()).isOne();
        restartAll(cluster);
    }

    @Case("S60/ends")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopTriesOnceMoreAndEnds(boolean errorHasPassed) {
        Scenario cluster = cluster(1, 20, 10);
        SimNode node = cluster.leader();
        node.files().faults().failReads(file -> file.startsWith("log/"));
        readLog(node);
        cluster.run(20 * SECOND);
        node.files().faults().failReads(file -> !errorHasPassed && file.startsWith("log/"));
        List<String> rewrites = published(node, "log/");
        Incarnation process = requireNonNull(node.process());

        node.stop(() -> node.files().faults().failReads(file -> false));
        cluster.await("it ends", 4 * SECOND, () -> !node.isUp());

        assertThat(rewrites).hasSize(1);
        assertThat(process.lostFiles().isBeyondRepair()).isNotEqualTo(errorHasPassed);
        restartAll(cluster);
    }

    /** Each attempt to send the snapshot to the follower finds it unreadable. */
    @Case("S60/ends")
    @Test
    void snapshotThatCanNeverBeReadIsNotRewrittenWithoutPause() {
        Scenario cluster = Scenario.withEagerSnapshots(3);
        SimNode leader = cluster.leader();
        SimNode lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        cluster.run(5 * SECOND);
        fill(cluster, 300);
        cluster.run(SECOND);
        List<String> rewrites = published(leader, "snapshots/");
        leader.files().faults().failReads(file -> file.startsWith("snapshots/"));
        cluster.network().heal();

        for (int tenth = 0; tenth < 600; tenth++) {
            cluster.run(SECOND / 10);
            assertThat(rewrites).hasSizeLessThanOrEqualTo(8);
        }
        assertThat(rewrites).hasSizeGreaterThan(3);
        assertThat(status(leader).snapshots().damage()).contains("Input/output error");

        leader.files().faults().failReads(file -> false);
        cluster.await("it catches up", MINUTE, () -> appliedIndex(lagging) == lastIndex(leader));
    }
}
