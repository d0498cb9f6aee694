package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.LostFiles;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.sim.files.Operation;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios in which a reader finds damage in the files of a running node. */
class ReadDamageScenarioTest {
    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestRun.scaled(16));
    }

    private static void fill(Scenario cluster, int writes, int bytes) {
        for (int i = 0; i < writes; i++) {
            CapturedReply<Result> reply =
                    cluster.put(cluster.leader(), "k" + i % 7, new byte[bytes]);
            cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
        }
    }

    private static boolean isLogIntact(Scenario cluster, SimNode node) {
        for (long next = status(node).log().firstIndex(); next <= lastIndex(node); ) {
            CapturedReply<Long> reply = new CapturedReply<>();
            node.offer(new Input.VerifyLog(next, reply));
            cluster.await("the reader is answered", SECOND, reply::isAnswered);
            if (reply.refusal() == Refusal.Reason.DAMAGED) {
                return false;
            }
            next = requireNonNull(reply.value());
        }
        return true;
    }

    /** Each start compares the disk with all that the node has reported as durable. */
    private static void assertRepaired(Scenario cluster) {
        cluster.run(5 * SECOND);
        assertThat(cluster.nodes())
                .allMatch(node -> node.starts() == 1
                        && status(node).alarms().lostFiles().equals(LostFiles.NONE));
        cluster.nodes().forEach(SimNode::losePower);
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        cluster.world().agree();
    }

    @Case("S60")
    @ParameterizedTest
    @MethodSource("seeds")
    void readerHearsOfDamageAnywhereInTheLogAndNothingIsLost(long seed) {
        SeededRandom random = new SeededRandom(seed);
        Scenario cluster = new Scenario(SimPlan.withShortTail(seed, random.pick(List.of(1, 3))));
        for (int round = 0; round < 5; round++) {
            fill(cluster, 1 + random.below(120), random.pick(List.of(1, 200, 3000)));
            cluster.run(SECOND);
            SimNode node = random.pick(cluster.nodes());
            assertThat(isLogIntact(cluster, node)).isTrue();
            DiskFaults.rotLogOfRunning(node, random);
            assertThat(isLogIntact(cluster, node)).isFalse();
        }
        assertRepaired(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderThatCannotReadEntriesForAFollowerSendsASnapshot(boolean unreadable) {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 3));
        SimNode leader = cluster.leader();
        SimNode lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        fill(cluster, 50, 3000);
        leader.files().rot("log/" + leader.files().list("log").get(0), 30_000, unreadable);
        cluster.network().heal();
        cluster.await(
                "it catches up", 5 * SECOND, () -> appliedIndex(lagging) == lastIndex(leader));
        assertThat(cluster.leader()).isSameAs(leader);
        assertRepaired(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void smallFilesNeedNoReader(boolean unreadable) {
        Scenario cluster = Scenario.of(1);
        fill(cluster, 3, 1);
        cluster.run(SECOND);
        for (String file : List.of("identity", "hardstate", "commit")) {
            cluster.leader().files().rot(file, 20, unreadable);
        }
        assertRepaired(cluster);
    }

    @Test
    void oneFailedReadMendsAllSegments() {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 1));
        SimNode node = cluster.leader();
        fill(cluster, 50, 3000);
        cluster.run(SECOND);
        assertThat(node.files().list("log")).hasSizeGreaterThan(1);
        node.files().list("log").forEach(name -> node.files().rot("log/" + name, 5000, false));
        assertThat(isLogIntact(cluster, node)).isFalse();
        assertRepaired(cluster);
    }

    /** The snapshot is newer than the damage in the log, so the repair needs no other. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairDoesNotRelyOnADamagedSnapshot(boolean stuck) {
        Scenario cluster = new Scenario(SimPlan.withShortTail(1, 1));
        SimNode node = cluster.leader();
        fill(cluster, 50, 3000);
        node.offer(new Input.TakeSnapshot(Long.MAX_VALUE, new CapturedReply<>()));
        cluster.run(SECOND);
        node.files().rot("log/" + node.files().list("log").get(0), 5000, false);
        node.files().rot("snapshots/" + node.files().list("snapshots").get(0), 5000, false);
        node.files().faults().watch((operation, file) -> {
            if (stuck && operation == Operation.WRITE && file.startsWith("snapshots/")) {
                throw new IOException("Input/output error");
            }
        });
        assertThat(isLogIntact(cluster, node)).isFalse();
        cluster.run(2 * SECOND);
        assertThat(requireNonNull(node.process()).lostFiles().isBeyondRepair()).isEqualTo(stuck);
        node.files().faults().watch((operation, file) -> {});
        assertRepaired(cluster);
    }
}
