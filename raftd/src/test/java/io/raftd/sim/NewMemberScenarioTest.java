package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.replica;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.InstallSnapshot;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node without data catches up from a snapshot, despite damage and crashes. */
class NewMemberScenarioTest {
    /** A cluster whose log is compacted, and an empty node that is about to receive a snapshot. */
    private static final class Join {
        final Scenario cluster = Scenario.withEagerSnapshots(3, 1L << 30);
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
            assertThat(appliedIndex(joiner)).isEqualTo(appliedIndex(leader));
        }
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
        List<Message> firstChunks = join.cluster.watch(m -> m instanceof InstallSnapshot chunk
                && chunk.offset() == 0
                && chunk.bytes().length > 0);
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
