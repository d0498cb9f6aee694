package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.SessionStamp;
import io.raftd.names.TransferResult;
import io.raftd.node.NodeStatus.TransferReport;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.InstallSnapshot;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.snapshot.SnapshotHeader;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without data catches up from a snapshot, despite damage and crashes. */
class NewMemberScenarioTest {
    /** So small that the load of even this state overlaps its transfer. */
    private static final int CHUNK_BYTES = 100;

    /** A cluster whose log is compacted, and an empty node that is about to receive a snapshot. */
    private static final class Join {
        final Scenario cluster = Scenario.withEagerSnapshots(3, 1L << 30, CHUNK_BYTES);
        final SimNode leader = cluster.leader();
        final SimNode joiner = cluster.followers().get(0);

        Join() {
            cluster.propose(leader, SessionStamp.NONE, new MvccCommand.TrimHistory(0));
            cluster.run(SECOND);
            for (int i = 0; i < 40; i++) {
                cluster.write();
            }
            joiner.loseDisk();
            cluster.run(SECOND);
            assertThat(status(leader).log().firstIndex()).isGreaterThan(1);
            AddLearner add =
                    new AddLearner(new Member(replica(joiner), joiner.address()), true, 0, false);
            leader.offer(new Input.ChangeMembers(add, null, false, false, new CapturedReply<>()));
            cluster.await(
                    "it receives", 5 * SECOND, () -> status(joiner).snapshots().incoming() != null);
        }

        void awaitCatchUp() {
            cluster.await(
                    "it has caught up",
                    20 * SECOND,
                    () -> joiner.status() != null && appliedIndex(joiner) == appliedIndex(leader));
            // The simulator compares the digests of the nodes after each entry.
            cluster.write();
            cluster.run(SECOND);
            assertThat(appliedIndex(joiner)).isEqualTo(appliedIndex(cluster.leader()));
        }

        /** Checks that the node has built its state from the chunks, and says so. */
        void awaitInstall() {
            awaitCatchUp();
            assertThat(cluster.world().coordination().history().loadsOnArrival())
                    .isEqualTo(1);
            assertThat(report().result()).isEqualTo(TransferResult.INSTALLED);
        }

        TransferReport report() {
            return requireNonNull(status(joiner).snapshots().report());
        }

        /** Holds back the second half of the file, and waits until the node has the first. */
        void stopHalfway() {
            cluster.network()
                    .drop(m -> m instanceof InstallSnapshot chunk
                            && chunk.offset() >= chunk.snapshot().bytes() / 2);
            cluster.run(SECOND);
            assertThat(requireNonNull(status(joiner).snapshots().incoming()).doneBytes())
                    .isPositive();
            assertThat(report().result()).isNull();
            assertThat(appliedIndex(joiner)).isZero();
        }
    }

    @Test
    void lostChunksDoNotRestartTheLoad() {
        Join join = new Join();
        AtomicInteger chunks = new AtomicInteger();
        join.cluster
                .network()
                .drop(m -> m instanceof InstallSnapshot && chunks.incrementAndGet() % 3 == 0);
        join.awaitInstall();
        assertThat(chunks).hasValueGreaterThan(6);
        assertThat(join.report().restarts()).isZero();
    }

    @Test
    void loadResumesAfterACrash() {
        Join join = new Join();
        join.stopHalfway();
        join.joiner.kill();
        join.joiner.start();
        join.cluster.network().heal();
        List<Message> firstChunks = join.cluster.watch(NewMemberScenarioTest::isFirstChunk);
        join.awaitInstall();
        assertThat(firstChunks).isEmpty();
    }

    @Test
    void nextLeaderFinishesTheTransfer() {
        Join join = new Join();
        join.stopHalfway();
        SimNode next = join.cluster.followers().stream()
                .filter(node -> node != join.joiner)
                .findFirst()
                .orElseThrow();
        join.leader.offer(new Input.TransferLeadership(next.id(), new CapturedReply<>()));
        join.cluster.await("it leads", 5 * SECOND, () -> join.cluster.world().leader() == next);
        join.cluster.network().heal();
        join.awaitInstall();
    }

    @Case("S25")
    @ParameterizedTest
    @ValueSource(ints = {25, 50, 75, 100})
    void stateFromDamagedBytesIsNeverServed(int percent) {
        Join join = new Join();
        Snapshot sent =
                requireNonNull(status(join.joiner).snapshots().incoming()).snapshot();
        String file = SnapshotHeader.file(sent.index(), sent.term());
        byte[] damaged = join.leader.files().bytes(file).clone();
        damaged[(damaged.length - 1) * percent / 100] ^= 1;
        join.leader.files().put(file, damaged);
        join.awaitInstall();
        assertThat(join.report().restarts()).isEqualTo(1);
    }

    private static boolean isFirstChunk(Message m) {
        return m instanceof InstallSnapshot chunk
                && chunk.offset() == 0
                && chunk.bytes().length > 0;
    }

    @Test
    void newMemberGetsTheHistoryToo() {
        Join join = new Join();
        join.awaitCatchUp();
        assertThat(requireNonNull(join.joiner.process())
                        .services()
                        .store()
                        .reader()
                        .oldestRevision())
                .isZero();
    }

    @Test
    void fileThatIsDamagedAfterItsStateIsSentAgain() {
        Join join = new Join();
        join.cluster
                .network()
                .drop(m -> m instanceof InstallSnapshot chunk
                        && chunk.offset() >= chunk.snapshot().bytes());
        join.cluster.run(SECOND);
        String part = "snapshots/" + join.joiner.files().list("snapshots").get(0);
        byte[] damaged = join.joiner.files().bytes(part).clone();
        damaged[damaged.length - 1] ^= 1;
        join.joiner.files().put(part, damaged);
        join.cluster.network().heal();
        List<Message> firstChunks = join.cluster.watch(NewMemberScenarioTest::isFirstChunk);
        join.awaitCatchUp();
        assertThat(firstChunks).isNotEmpty();
    }

    @Tag("slow")
    @Test
    void powerLossAtEveryWriteOnlyDelaysTheJoin() {
        int writes = 0;
        for (AtomicBoolean crashed = new AtomicBoolean(true); crashed.getAndSet(false); writes++) {
            Join join = new Join();
            join.joiner.whenDead(() -> {
                crashed.set(true);
                join.joiner.files().losePower();
            });
            join.joiner.files().faults().killAfter(writes);
            join.cluster.await(
                    "it has crashed or caught up",
                    20 * SECOND,
                    () -> crashed.get() || appliedIndex(join.joiner) == appliedIndex(join.leader));
            join.joiner.cancelCrash();
            join.awaitCatchUp();
        }
        assertThat(writes).isGreaterThan(10);
    }
}
