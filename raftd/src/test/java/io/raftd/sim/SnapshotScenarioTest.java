package io.raftd.sim;

import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.ROUND_TRIP;
import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios in which snapshot transfers interact with pending requests and crashes. */
class SnapshotScenarioTest {
    private final Scenario cluster = Scenario.withEagerSnapshots(3);
    private final SimNode first = cluster.leader();

    private List<CapturedReply<Result>> proposeAtTheCutOffLeader() {
        List<CapturedReply<Result>> waiting = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            waiting.add(cluster.put(first, "waiting"));
        }
        return waiting;
    }

    /**
     * Elects a new leader, and writes until the new leader has compacted its log past the old
     * leader's last index.
     */
    private void electAndCompact() {
        cluster.await(
                "another node leads",
                3 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != null && cluster.leader() != first);
        long beyond = lastIndex(first);
        while (status(cluster.leader()).log().firstIndex() <= beyond) {
            cluster.write();
        }
    }

    @Case("S27")
    @Test
    void pendingWriteCoveredBySnapshotIsAnsweredOnce() {
        cluster.isolate(first);
        List<CapturedReply<Result>> waiting = proposeAtTheCutOffLeader();
        cluster.run(SECOND / 10);
        assertThat(waiting).noneMatch(CapturedReply::isAnswered);
        first.pause();
        electAndCompact();
        first.resume();
        cluster.network().heal();
        cluster.await(
                "the old leader has caught up",
                3 * LONGEST_TIMEOUT,
                () -> appliedIndex(first) >= appliedIndex(cluster.leader()));
        assertThat(status(first).snapshots().newest()).isNotNull();
        assertThat(waiting).extracting(CapturedReply::refusal).containsOnly(Reason.UNKNOWN);
        cluster.write();
        cluster.run(SECOND);
        cluster.world().agree();
    }

    @Case("S27")
    @Test
    void pendingReadCoveredBySnapshotIsAnswered() {
        SimNode lagging = cluster.followers().get(0);
        cluster.network()
                .drop(m -> m instanceof AppendEntries a
                        && a.to().equals(replica(lagging))
                        && !a.entries().isEmpty());
        cluster.write();
        CapturedReply<Answer> read = cluster.get(lagging, "k");
        cluster.run(10 * ROUND_TRIP);
        assertThat(read.isAnswered()).isFalse();
        long missing = appliedIndex(lagging) + 1;
        cluster.isolate(lagging);
        cluster.run(LONGEST_TIMEOUT);
        write(100);
        // Leave no entry after the snapshot, so that only the snapshot can complete the read.
        cluster.await("a snapshot covers the whole log", 10 * SECOND, () -> {
            cluster.write();
            cluster.run(SECOND / 100);
            Snapshot snapshot = status(first).snapshots().newest();
            return snapshot != null && snapshot.index() == lastIndex(first);
        });
        assertThat(status(first).log().firstIndex()).isGreaterThan(missing);
        cluster.network().heal();
        cluster.await("the read is answered", LONGEST_TIMEOUT, read::isAnswered);
        assertThat(read.value()).isNotNull();
        assertThat(status(lagging).snapshots().newest()).isNotNull();
    }

    /**
     * A snapshot transfer delays log compaction only until the leader notices that the follower is
     * dead.
     */
    @Case("S47")
    @Test
    void followerCrashDuringTransferDoesNotBlockCompaction() {
        SimNode dead = cluster.followers().get(0);
        cluster.isolate(dead);
        cluster.run(LONGEST_TIMEOUT);
        write(50);
        List<Message> chunks = new ArrayList<>();
        cluster.network().heal();
        cluster.network().drop(m -> m instanceof InstallSnapshot && chunks.add(m));
        cluster.await("a snapshot transfer starts", LONGEST_TIMEOUT, () -> !chunks.isEmpty());
        dead.kill();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(write(200)).as("entries in the leader's log").isLessThan(20);
        cluster.network().heal();
        dead.start();
        cluster.world().settle();
        cluster.world().agree();
    }

    @Case("S58/force")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void forcedInstallsWithCrashesKeepAllInvariants(long seed) {
        Simulator world = new Simulator(SimPlan.calm(seed, 3).withClients(3));
        world.start();
        world.settle();
        AtomicInteger installs = new AtomicInteger();

        for (int round = 0; round < 8; round++) {
            FaultInstance fault =
                    new FaultInstance(world, Fault.SNAPSHOT, world.random().fork("force " + round));
            ForcedInstalls.begin(fault, installs::incrementAndGet);
            world.run(3 * SECOND);
            fault.end();
        }

        world.endAllFaults();
        world.settle();
        world.agree();
        assertThat(installs).hasValueGreaterThan(3);
    }

    /**
     * Writes {@code number} times. Returns the greatest length that the leader's log reached after
     * the first 20 writes.
     */
    private long write(int number) {
        long longest = 0;
        for (int i = 0; i < number; i++) {
            cluster.write();
            LogPosition log = status(cluster.leader()).log();
            longest = i < 20 ? 0 : Math.max(longest, log.lastIndex() - log.firstIndex() + 1);
        }
        return longest;
    }

    @Test
    void receiverReportsAnErrorOnlyWhileItLasts() {
        cluster.isolate(first);
        electAndCompact();
        first.files().faults().fail(Set.of(Operation.RENAME), () -> {});
        cluster.network().heal();
        cluster.run(2 * SECOND);
        assertThat(status(first).snapshots().obstacle()).isEmpty();
        cluster.await(
                "it reports the error",
                10 * SECOND,
                () -> status(first).snapshots().obstacle().contains("Input/output error"));
        first.files().faults().fail(Set.of(), () -> {});
        cluster.await(
                "it catches up",
                5 * SECOND,
                () -> appliedIndex(first) >= appliedIndex(cluster.leader()));
        assertThat(status(first).snapshots().obstacle()).isEmpty();
    }
}
