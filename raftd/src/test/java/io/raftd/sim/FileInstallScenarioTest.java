package io.raftd.sim;

import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus;
import io.raftd.node.SnapshotPolicy;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.UploadStatus.State;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.CarriedFile.Flaw;
import io.raftd.testing.TestRun;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulated scenarios in which an operator gives a node a snapshot file. */
class FileInstallScenarioTest {
    private static final int KEPT_ENTRIES = 60;

    /** The time after which the node and then its leader have given up on a file. */
    private static final long LAPSE = 12 * SECOND;

    private final Scenario cluster = new Scenario(plan(1, 3));
    private final SimNode node = cluster.followers().getFirst();

    /** Returns a plan whose nodes keep few entries, and must read most of those from disk. */
    private static SimPlan plan(long seed, int nodes) {
        return new SimPlan(
                seed,
                nodes,
                0,
                100 * MILLISECOND,
                new Settings(SECOND, HEARTBEAT, 1000, 4000, 500, 4000, 300, KEPT_ENTRIES),
                SimPlan.Sizes.SMALL,
                new SnapshotPolicy(1 << 20, 20),
                SimPlan.Network.GOOD,
                SimPlan.Clocks.GOOD,
                EnumSet.noneOf(Fault.class),
                SECOND,
                0,
                false);
    }

    private void write(int entries) {
        for (int i = 0; i < entries; i++) {
            cluster.write();
        }
        cluster.run(HEARTBEAT);
    }

    /** Writes, and returns a file that is older than the leader's newest snapshot. */
    private CarriedFile saveAfter(int entries) {
        write(entries);
        CarriedFile file = requireNonNull(CarriedFile.from(cluster.leader()));
        write(25);
        assertThat(requireNonNull(newest(cluster.leader())).index())
                .isGreaterThan(file.snapshot().index());
        return file;
    }

    private CarriedFile fallBehind() {
        node.kill();
        cluster.run(LONGEST_TIMEOUT);
        return saveAfter(2 * KEPT_ENTRIES);
    }

    /** Removes the node from the cluster, and wipes it. */
    private void waitToJoin() {
        cluster.world().operator().remove(node);
        cluster.await(
                "it waits to be added",
                10 * SECOND,
                () -> node.status() != null && status(node).state() == MemberState.WAITING);
    }

    private SimUpload upload(CarriedFile file, long pause) {
        node.startIfDown();
        return new SimUpload(cluster.world(), node, file, pause);
    }

    /** Collects the messages that bring the node something that the file has too. */
    private List<Message> watchNeedless(CarriedFile file) {
        return cluster.watch(m -> m.to().node().equals(node.id())
                && (m instanceof InstallSnapshot chunk && chunk.bytes().length > 0
                        || m instanceof AppendEntries a
                                && !a.entries().isEmpty()
                                && a.prevIndex() < file.snapshot().index()));
    }

    private void awaitInstalled(CarriedFile file, long bound) {
        cluster.await("it installs the file", bound, () -> file.snapshot().equals(newest(node)));
        awaitCaughtUp();
    }

    private void awaitCaughtUp() {
        cluster.await(
                "it catches up",
                2 * LAPSE,
                () -> node.status() != null
                        && cluster.world().leader() != null
                        && appliedIndex(node) == appliedIndex(cluster.leader()));
        cluster.write();
        cluster.world().agree();
    }

    private static @Nullable Snapshot newest(SimNode of) {
        NodeStatus status = of.status();
        return status == null ? null : status.snapshots().newest();
    }

    private CapturedReply<Snapshot> confirm(CarriedFile file, @Nullable String member) {
        CapturedReply<Snapshot> reply = new CapturedReply<>();
        cluster.leader()
                .offer(new Input.ConfirmSnapshot(file.cluster(), file.snapshot(), member, reply));
        cluster.await("the leader answers", SECOND, reply::isAnswered);
        return reply;
    }

    @Case("S58/file")
    @Test
    void memberGetsOnlyTheLogAfterTheFile() {
        CarriedFile file = fallBehind();
        List<Message> needless = watchNeedless(file);
        assertThat(confirm(file, node.id()).value()).isNotNull();
        node.start();
        cluster.run(3 * SECOND);
        upload(file, HEARTBEAT);
        awaitInstalled(file, 3 * SECOND);
        assertThat(needless).isEmpty();
    }

    @Test
    void fileReplacesTheEntriesThatTheLeaderStillHas() {
        node.kill();
        CarriedFile file = saveAfter(20);
        assertThat(status(cluster.leader()).log().firstIndex()).isOne();
        List<Message> needless = watchNeedless(file);
        confirm(file, node.id());
        upload(file, HEARTBEAT);
        awaitInstalled(file, 3 * SECOND);
        assertThat(needless).isEmpty();
    }

    @Test
    void leaderSendsEntriesAllTheSameIfItNeedsTheNodeToCommit() {
        node.kill();
        CarriedFile file = saveAfter(20);
        upload(file, 5 * SECOND);
        cluster.run(SECOND);
        assertThat(appliedIndex(node)).isLessThan(file.snapshot().index());
        cluster.followers().stream().filter(other -> other != node).forEach(SimNode::kill);
        CapturedReply<?> write = cluster.put(cluster.leader(), "k");
        cluster.await("the write commits", LONGEST_TIMEOUT, () -> write.value() != null);
    }

    @Test
    void leaderSendsEntriesAllTheSameIfTheOtherVoterAnswersButCannotStore() {
        node.kill();
        CarriedFile file = saveAfter(20);
        upload(file, 30 * SECOND);
        cluster.run(SECOND);
        cluster.followers().stream()
                .filter(other -> other != node)
                .forEach(other -> other.hangDisk(true));
        for (int i = 0; i < 2; i++) {
            CapturedReply<?> write = cluster.put(cluster.leader(), "k");
            cluster.await("the write commits", 2 * LONGEST_TIMEOUT, () -> write.value() != null);
        }
    }

    @Test
    void leaderKeepsTheLogAfterTheFileDuringTheUpload() {
        CarriedFile file = fallBehind();
        upload(file, SECOND);
        cluster.run(SECOND);
        List<Message> needless = watchNeedless(file);
        write(3 * KEPT_ENTRIES);
        assertThat(newest(node)).isNotEqualTo(file.snapshot());
        awaitInstalled(file, LAPSE);
        assertThat(needless).isEmpty();
    }

    @Test
    void uploadOutlastsAChangeOfLeaderAndACrash() {
        CarriedFile file = fallBehind();
        SimUpload first = upload(file, SECOND);
        cluster.run(2 * SECOND);
        SimNode old = cluster.leader();
        old.kill();
        cluster.run(LONGEST_TIMEOUT);
        old.start();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(cluster.leader()).isNotSameAs(old);
        first.stop();
        node.losePower();
        upload(file, HEARTBEAT);
        awaitInstalled(file, LAPSE);
    }

    @Case("S58/file")
    @Test
    void newNodeKeepsTheFileUntilItIsAdded() {
        waitToJoin();
        CarriedFile file = saveAfter(2 * KEPT_ENTRIES);
        SimUpload upload = upload(file, HEARTBEAT);
        cluster.await("it keeps the file", 3 * SECOND, () -> upload.state() == State.KEPT);
        node.losePower();
        node.startIfDown();
        cluster.run(2 * LAPSE);
        assertThat(status(node).cluster()).isNull();

        List<Message> needless = watchNeedless(file);
        cluster.world().operator().bringBack(node);
        awaitInstalled(file, LAPSE);
        assertThat(needless).isEmpty();
    }

    @Case("S58/file")
    @ParameterizedTest
    @EnumSource
    void memberNeverUsesAFlawedFile(Flaw flaw) {
        CarriedFile file = fallBehind().with(flaw);
        if (!flaw.isInBytes()) {
            assertThat(confirm(file, null).refusal()).isEqualTo(Reason.UNSAFE);
        }
        assertUnused(file, () -> {
            SimUpload upload = upload(file, HEARTBEAT);
            cluster.run(4 * SECOND);
            upload.stop();
        });
    }

    @ParameterizedTest
    @EnumSource
    void newNodeNeverUsesAFlawedFile(Flaw flaw) {
        waitToJoin();
        CarriedFile file = saveAfter(2 * KEPT_ENTRIES).with(flaw);
        assertUnused(file, () -> {
            SimUpload upload = upload(file, HEARTBEAT);
            cluster.run(3 * SECOND);
            assertThat(upload.refusal() != null).isEqualTo(flaw.isInBytes());
            cluster.world().operator().bringBack(node);
        });
    }

    @Test
    void fileOfAnotherClusterDoesNotDelayANewNode() {
        waitToJoin();
        CarriedFile file = saveAfter(2 * KEPT_ENTRIES).with(Flaw.OTHER_CLUSTER);
        SimUpload upload = upload(file, HEARTBEAT);
        cluster.await("it keeps the file", 3 * SECOND, () -> upload.state() == State.KEPT);
        cluster.world().operator().bringBack(node);
        cluster.await("it joins", LAPSE, () -> status(node).cluster() != null);
        cluster.await("it installs the leader's snapshot", 3 * SECOND, () -> newest(node) != null);
    }

    @Test
    void fileThatIsTooOldLeavesTheNodeToTheOrdinaryTransfer() {
        CarriedFile file = fallBehind();
        write(2 * KEPT_ENTRIES);
        assertThat(confirm(file, node.id()).message()).contains("too old");
        assertUnused(file, () -> {
            SimUpload upload = upload(file, HEARTBEAT);
            cluster.run(3 * SECOND);
            upload.stop();
        });
    }

    @Test
    void abandonedUploadLeavesTheNodeToTheOrdinaryTransfer() {
        CarriedFile file = fallBehind();
        assertUnused(file, () -> {
            SimUpload upload = upload(file, SECOND);
            cluster.run(3 * SECOND);
            upload.stop();
        });
    }

    @Test
    void nodeNeverGoesBackToAFile() {
        CarriedFile file = saveAfter(30);
        Snapshot before = newest(node);
        SimUpload upload = upload(file, HEARTBEAT);
        cluster.run(SECOND);
        assertThat(upload.state()).isEqualTo(State.REACHED);
        assertThat(newest(node)).isEqualTo(before);
    }

    /** Checks that the node catches up with the leader's own snapshot, and with no other. */
    private void assertUnused(CarriedFile file, Runnable operator) {
        List<Long> installed = new ArrayList<>();
        cluster.world().observe((_, event) -> {
            if (event instanceof Event.SnapshotInstalled e) {
                installed.add(e.index());
            }
        });
        operator.run();
        awaitCaughtUp();
        assertThat(installed).isNotEmpty().doesNotContain(file.snapshot().index());
    }

    @Case("S58/file")
    @Test
    void filesUnderRandomFaultsKeepAllInvariants() {
        int installed = 0;
        for (long seed = 1; seed <= TestRun.scaled(4); seed++) {
            installed += installUnderFaults(seed);
        }
        assertThat(installed).isGreaterThan(3);
    }

    /** Returns how many files the nodes have installed. */
    private static int installUnderFaults(long seed) {
        Simulator world = new Simulator(plan(seed, seed % 2 == 0 ? 5 : 3).withClients(3));
        SeededRandom random = world.random().fork("files");
        List<Fault> faults = List.of(
                Fault.KILL,
                Fault.KILL_LEADERS,
                Fault.POWER_LOSS,
                Fault.DEATH_AT_A_WRITE,
                Fault.TRANSFER,
                Fault.PARTITION,
                Fault.STORM,
                Fault.REPLAY,
                Fault.SNAPSHOT);
        List<CarriedFile> saved = new ArrayList<>();
        Set<Snapshot> installed = new HashSet<>();
        world.start();
        world.settle();
        world.await(
                "all have a snapshot",
                LAPSE,
                () -> world.nodes().stream().allMatch(each -> newest(each) != null));
        for (int round = 0; round < 8; round++) {
            SimNode victim = world.anyNode(random);
            victim.kill();
            world.run(random.between(2 * SECOND, 5 * SECOND));
            world.nodes().stream()
                    .map(CarriedFile::from)
                    .filter(Objects::nonNull)
                    .forEach(saved::add);
            CarriedFile sound = random.withProbability(0.2) ? random.pick(saved) : saved.getLast();
            Flaw flaw = random.withProbability(0.4) ? random.pick(List.of(Flaw.values())) : null;
            CarriedFile file = flaw == null ? sound : sound.with(flaw);
            victim.startIfDown();
            SimUpload upload = new SimUpload(world, victim, file, HEARTBEAT / 2);
            world.run(random.between(0, SECOND));
            if (random.withProbability(0.3)) {
                victim.files().faults().killAfter(random.below(30));
            }
            world.inject(random.pick(faults), random.fork("fault " + round));
            for (int i = 0; i < 400; i++) {
                world.run(HEARTBEAT / 10);
                if (file.snapshot().equals(newest(victim))) {
                    // The leader may send the snapshot of which a damaged file is a copy.
                    assertThat(flaw).isIn(null, Flaw.DAMAGED);
                    installed.add(file.snapshot());
                }
            }
            upload.stop();
            victim.cancelCrash();
            world.endAllFaults();
            world.settle();
        }
        world.run(LAPSE);
        world.agree();
        return installed.size();
    }
}
