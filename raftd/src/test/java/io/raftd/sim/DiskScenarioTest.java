package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashPoints.Kind;
import io.raftd.sim.files.CrashPoints.Point;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.FreeSpace;
import io.raftd.sim.files.FreeSpace.Shortage;
import io.raftd.sim.files.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulated scenarios in which a node's disk fails or fills up. */
class DiskScenarioTest {
    /** After the restart, the leader has no old entries in memory and must read them from disk. */
    @Case("S21")
    @Test
    void leaderWithUnreadableLogSendsNoEntriesAndWithdraws() {
        Scenario cluster = Scenario.of(3);
        SimNode lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        for (int i = 0; i < 20; i++) {
            cluster.write();
        }
        cluster.nodes().stream().filter(n -> n != lagging).forEach(SimNode::kill);
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.run(10 * ELECTION_TIMEOUT);
        SimNode leader = cluster.leader();
        long last = lastIndex(lagging);
        assertThat(appliedIndex(leader)).isEqualTo(lastIndex(leader)).isGreaterThan(last + 20);

        leader.files().faults().fail(Set.of(Operation.READ), () -> {});
        cluster.network().heal();
        ReplicaId failing = replica(leader);
        List<Message> sent = cluster.watch(m -> m instanceof AppendEntries a
                && a.from().equals(failing)
                && a.to().equals(replica(lagging))
                && !a.entries().isEmpty());
        cluster.await(
                "the leader withdraws",
                SECOND,
                () -> Scenario.status(leader).alarms().lostFiles().isBeyondRepair());
        assertThat(sent).isEmpty();
        assertThat(lastIndex(lagging)).isEqualTo(last);

        leader.files().faults().fail(Set.of(), () -> {});
        cluster.world().settle();
        cluster.world().agree();
    }

    @Test
    void writesStallOnlyWithoutAQuorumOfDisksAlthoughNobodyCouldBeElected() {
        Simulator world = Simulator.operated(SimPlan.calm(1, 3), 3, 0, 200);
        world.run(10 * SECOND);
        SimNode leader = requireNonNull(world.leader());
        Incarnation process = requireNonNull(leader.process());
        List<SimNode> followers =
                world.nodes().stream().filter(n -> n != leader).toList();
        world.network()
                .cutBothWays(followers.get(0).endpoint(), followers.get(1).endpoint());
        leader.hangDisk(true);
        world.run(20 * SECOND);
        assertThat(world.leader()).isSameAs(leader);
        assertThat(process.condition().writesStalled()).isFalse();

        followers.get(0).hangDisk(true);
        world.await("writes stall", 20 * SECOND, () -> process.condition().writesStalled());
    }

    /** A second fsync would succeed, but would not prove that the data reached the disk. */
    @Case("S41")
    @Test
    void failedFsyncIsNotRetried() {
        Scenario cluster = Scenario.of(1);
        SimNode node = cluster.leader();
        CrashableFiles files = node.files();
        files.faults().fail(Set.of(Operation.FSYNC), () -> files.faults().fail(Set.of(), () -> {}));
        CapturedReply<Result> write = cluster.put(node, "k");
        cluster.await("the node stops", SECOND, () -> !node.isUp());
        assertThat(write.isAnswered()).isFalse();
        cluster.world().settle();
        cluster.write();
    }

    @Case("S41")
    @Test
    void failedFsyncIsNotAcknowledgedAndRestartIsClean() {
        Scenario cluster = Scenario.of(1);
        SimNode node = cluster.leader();
        cluster.write();
        long acknowledged = lastIndex(node);
        node.files().faults().failFsyncs(true);
        CapturedReply<Result> write = cluster.put(node, "k");
        cluster.await("the node stops", SECOND, () -> !node.isUp());
        assertThat(write.isAnswered()).isFalse();

        cluster.run(10 * ELECTION_TIMEOUT);
        assertThat(node.isUp()).isFalse();
        node.files().faults().failFsyncs(false);
        node.startIfDown();
        cluster.world().settle();
        assertThat(lastIndex(node)).isGreaterThan(acknowledged);
        cluster.write();
    }

    /** A later power loss reveals which data really reached the disk. */
    @Case("S41")
    @Test
    void dataRecoveredAfterFailedFsyncSurvivesPowerLoss() {
        Scenario cluster = Scenario.of(1);
        SimNode node = cluster.leader();
        for (int i = 0; i < 10; i++) {
            cluster.write();
            node.files().faults().failFsyncs(true);
            cluster.put(node, "k" + i);
            cluster.await("the node stops", SECOND, () -> !node.isUp());
            node.files().faults().failFsyncs(false);
            node.startIfDown();
            cluster.world().settle();
            cluster.write();
            node.losePower();
            node.startIfDown();
            assertThat(node.isUp()).as("the node starts after a power loss").isTrue();
            cluster.world().settle();
        }
    }

    @Case("S42")
    @Test
    void fullDiskRejectsWritesAndRecoversWithoutRestart() {
        Scenario cluster = Scenario.of(1);
        SimNode node = cluster.leader();
        fill(cluster, node);
        CapturedReply<Result> refused = cluster.put(node, "k");
        CapturedReply<Answer> read = cluster.get(node, "k0");
        cluster.run(SECOND);
        assertThat(refused.refusal()).isEqualTo(Reason.NO_SPACE);
        assertThat(read.value()).isNotNull();

        node.files().space().setFree(FreeSpace.AMPLE);
        cluster.await(
                "the full-disk alarm clears",
                SECOND,
                () -> !status(node).alarms().full());
        cluster.write();
        assertThat(node.isUp()).isTrue();
    }

    /**
     * The follower is needed for a quorum, and the entries that it lacks do not fit on its disk.
     */
    @Case("S42")
    @Test
    void followerWithFullDiskWaitsForSpace() {
        Scenario cluster = Scenario.of(3);
        SimNode full = cluster.followers().get(0);
        SimNode other = cluster.followers().get(1);
        full.files().space().setFree(0);
        cluster.await("the disk is full", 100 * SECOND, () -> {
            cluster.write();
            return status(full).alarms().full();
        });
        cluster.isolate(full);
        for (int i = 0; i < 100; i++) {
            CapturedReply<Result> write = cluster.put(cluster.leader(), "k" + i, new byte[2_000]);
            cluster.await("the write is answered", SECOND, write::isAnswered);
        }
        other.kill();
        cluster.network().heal();
        for (int i = 0; i < 50; i++) {
            cluster.run(ELECTION_TIMEOUT / 10);
            assertThat(full.isUp()).isTrue();
        }
        assertThat(status(full).alarms().full()).isTrue();
        assertThat(status(full).pending().backlog().undurableBytes()).isZero();

        other.startIfDown();
        full.files().space().setFree(FreeSpace.AMPLE);
        cluster.world().settle();
        cluster.world().agree();
        assertThat(lastIndex(full)).isEqualTo(lastIndex(cluster.leader()));
    }

    /** The nodes have accepted the value before they can notice that their disks are full. */
    @Case("S42")
    @ParameterizedTest
    @CsvSource({
        "1, 1, 65536, CONTESTED",
        "3, 1, 65536, CONTESTED",
        "3, 3, 65536, SIMPLE",
        "1, 1, 67108864, TOTAL",
        "3, 3, 67108864, TOTAL"
    })
    void acceptedWriteWaitsForSpaceWhileReadsGoOn(
            int nodes, int fullDisks, long segment, Shortage shortage) {
        Scenario cluster = new Scenario(
                SimPlan.calm(nodes, nodes).withSizes(new SimPlan.Sizes(segment, 4 << 20)));
        cluster.write();
        SimNode leader = cluster.leader();
        List<SimNode> full = fullDisks == 1 ? List.of(leader) : cluster.nodes();
        full.forEach(node -> node.files().space().setFree(0, shortage, () -> {}));
        for (int i = 0; i < 4; i++) {
            cluster.put(leader, "large", new byte[1_000_000]);
        }
        cluster.run(5 * ELECTION_TIMEOUT);
        assertThat(status(leader).alarms().full()).isTrue();
        assertThat(status(leader).pending().backlog().undurableBytes()).isPositive();
        assertThat(cluster.leader() == leader).isEqualTo(nodes == fullDisks);
        CapturedReply<Answer> read = cluster.get(cluster.leader(), "k");
        cluster.await("the leader serves a read", SECOND, () -> read.value() != null);
        assertThat(status(cluster.leader()).membership().peers())
                .allMatch(NodeStatus.Peer::recentlyActive);

        full.forEach(node -> node.files().space().setFree(FreeSpace.AMPLE));
        cluster.run(SECOND);
        assertThat(full).noneMatch(node -> status(node).alarms().full());
        cluster.world().settle();
        cluster.write();
        cluster.world().agree();
    }

    /** The followers have no zeros left, so their no-op takes the space of an optional file. */
    @Case("S42")
    @Test
    void newLeaderServesReadsThoughAllDisksAreFull() {
        Scenario cluster =
                new Scenario(SimPlan.calm(3, 3).withSizes(new SimPlan.Sizes(64 << 10, 1 << 20)));
        SimNode old = cluster.leader();
        for (int i = 0; i < 8; i++) {
            CapturedReply<Result> write = cluster.put(old, "large", new byte[12_000]);
            cluster.await("the write succeeds", SECOND, () -> write.value() != null);
        }
        cluster.followers().forEach(node -> node.files().space().setFree(0));
        CapturedReply<Result> last = cluster.put(old, "large", new byte[12_000]);
        cluster.await("the write succeeds", SECOND, () -> last.value() != null);
        old.kill();
        cluster.run(4 * LONGEST_TIMEOUT);
        CapturedReply<Answer> read = cluster.get(cluster.leader(), "k");
        cluster.await("the leader serves a read", SECOND, () -> read.value() != null);
    }

    /** Writes to the leader until its disk has no space for new entries. */
    private static void fill(Scenario cluster, SimNode leader) {
        leader.files().space().setFree(0);
        List<CapturedReply<Result>> writes = new ArrayList<>();
        cluster.await("the disk is full", 100 * SECOND, () -> {
            if (writes.isEmpty() || writes.getLast().isAnswered()) {
                writes.add(cluster.put(leader, "k" + writes.size()));
            }
            return status(leader).alarms().full();
        });
    }

    /** The old leader stays up as a follower, and catches up once it has space again. */
    @Case("S49")
    @Test
    void leaderWithFullDiskTransfersLeadership() {
        Scenario cluster = Scenario.of(3);
        SimNode full = cluster.leader();
        fill(cluster, full);
        cluster.await("another node leads", 2 * ELECTION_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            return leader != null && leader != full;
        });
        byte[] value = new byte[3_000];
        for (int i = 0; i < 100; i++) {
            CapturedReply<Result> write = cluster.put(cluster.leader(), "k" + i % 10, value);
            cluster.await("the write succeeds", SECOND, () -> write.value() != null);
        }
        assertThat(full.isUp()).isTrue();
        assertThat(status(full).alarms().full()).isTrue();

        full.files().space().setFree(FreeSpace.AMPLE);
        cluster.world().settle();
        cluster.world().agree();
        assertThat(lastIndex(full)).isEqualTo(lastIndex(cluster.leader()));
    }

    /** Votes are written in place and segments are preallocated, so neither needs new space. */
    @Case("S42")
    @Test
    void nodeWithFullDiskVotesAndUsesPreallocatedSpace() {
        Scenario cluster = Scenario.of(3);
        SimNode full = cluster.followers().get(0);
        SimNode other = cluster.followers().get(1);
        full.files().space().setFree(0);
        cluster.network().drop(m -> m instanceof PreVote && m.from().equals(replica(full)));
        cluster.leader().kill();
        cluster.await(
                "another node leads", 4 * LONGEST_TIMEOUT, () -> cluster.world().leader() == other);
        assertThat(status(full).leadership().votedFor()).isEqualTo(replica(other));
        cluster.write();

        full.losePower();
        full.start();
        cluster.run(ELECTION_TIMEOUT / 2);
        assertThat(status(full).leadership().votedFor()).isEqualTo(replica(other));
        cluster.write();
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().agree();
    }

    /**
     * Tests the simulator itself. A node starts with damaged files and crashes before it detects
     * the damage. When the node later refuses to start, the simulator must still restore the files.
     */
    @Test
    void filesAreRestoredWhenRefusalFollowsCrash() {
        Scenario cluster = Scenario.of(3);
        SimNode node = cluster.followers().get(0);
        node.losePower();
        SortedMap<String, byte[]> good = node.files().image();
        SortedMap<String, byte[]> damaged = node.files().image();
        damaged.put("identity", new byte[100]);
        node.files().replace(damaged);
        node.files().faults().killAfter(0);
        node.damage().startDamaged(good);
        node.damage().restore(good);
        assertThat(node.isUp()).isFalse();
        cluster.await("the node starts", 10 * SECOND, node::isUp);
        cluster.world().settle();
        cluster.world().agree();
    }

    /**
     * Pauses the node during shutdown, so that the injected failure hits the node's final fsync.
     */
    @Case("S41")
    @Test
    void nodeExitsWhenFsyncFailsDuringShutdown() {
        Scenario cluster = Scenario.of(3);
        SimNode node = cluster.leader();
        cluster.write();
        node.stop(() -> {});
        node.pause();
        cluster.run(10 * SECOND);
        node.files().faults().failFsyncs(true);
        node.resume();
        cluster.await("the node stops", SECOND, () -> !node.isUp());
        node.files().faults().failFsyncs(false);
        cluster.await("the node starts again", 10 * SECOND, node::isUp);
        cluster.world().settle();
        cluster.world().agree();
    }

    /**
     * The node crashes after deleting the newer log segment, but before truncating the older
     * segment.
     */
    @Case("S14")
    @Test
    void recoversFromCrashInTruncationAcrossSegments() {
        int space = write(Scenario.of(3), Integer.MAX_VALUE) - 2;
        Scenario cluster = Scenario.of(3);
        SimNode old = cluster.leader();
        write(cluster, space);
        cluster.isolate(old);
        long last = lastIndex(old) + 2;
        cluster.put(old, "k", new byte[1_000]);
        cluster.run(MILLISECOND);
        cluster.put(old, "k", new byte[1_000]);
        cluster.run(MILLISECOND);
        assertThat(status(old).log().durableIndex()).isEqualTo(last);
        assertThat(segments(old)).isEqualTo(2);
        cluster.await("another node leads", 10 * LONGEST_TIMEOUT, () -> {
            SimNode leader = cluster.world().leader();
            return leader != null && leader != old;
        });
        cluster.write();

        old.files().faults().killAtNext(new Point(Operation.TRUNCATE, Kind.SEGMENT));
        cluster.network().heal();
        cluster.await(
                "the old leader dies while it truncates its log", 10 * SECOND, () -> !old.isUp());
        assertThat(segments(old)).isEqualTo(1);
        old.cancelCrash();
        old.startIfDown();
        cluster.world().settle();
        cluster.world().agree();
    }

    private static long segments(SimNode node) {
        return node.files().image().keySet().stream()
                .filter(f -> f.endsWith(".log"))
                .count();
    }

    /**
     * Writes until the leader starts a second log segment or {@code atMost} writes are done.
     * Returns the number of writes.
     */
    private static int write(Scenario cluster, int atMost) {
        int written = 0;
        while (written < atMost && segments(cluster.leader()) == 1) {
            CapturedReply<Result> reply = cluster.put(cluster.leader(), "k", new byte[1_000]);
            cluster.await("the write is answered", SECOND, reply::isAnswered);
            written++;
        }
        return written;
    }

    @Test
    void idleDiskThatHangsRaisesAnAlarmUntilItAnswers() {
        Scenario idle = Scenario.of(3);
        SimNode node = idle.followers().get(0);
        idle.run(10 * SimPlan.SECOND);
        node.hangDisk(true);
        idle.await(
                "the alarm is raised",
                6 * SimPlan.SECOND,
                () -> Scenario.status(node).alarms().diskStalledMs() > 0);
        node.hangDisk(false);
        idle.run(Scenario.HEARTBEAT);
        assertThat(Scenario.status(node).alarms().diskStalledMs()).isZero();
    }
}
