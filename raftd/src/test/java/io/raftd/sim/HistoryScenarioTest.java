package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Message;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower has, and answers, while and after it catches up from a snapshot at level 4. */
class HistoryScenarioTest {
    private final Scenario cluster = Scenario.withEagerSnapshots(3, 1L << 30);
    private final SimNode leader = cluster.leader();
    private final SimNode lagging = cluster.followers().get(0);

    @BeforeEach
    void fallBehind() {
        cluster.propose(leader, SessionStamp.NONE, new MvccCommand.TrimHistory(0));
        cluster.run(SECOND);
        cluster.write();
        cluster.isolate(lagging);
        cluster.run(Scenario.LONGEST_TIMEOUT);
        for (int i = 0; i < 300; i++) {
            cluster.write();
        }
        cluster.run(SECOND);
        assertThat(Scenario.status(leader).log().firstIndex())
                .isGreaterThan(appliedIndex(lagging) + 1);
        cluster.network().heal();
    }

    private static StoreReader store(SimNode node) {
        return requireNonNull(node.process()).services().store().reader();
    }

    private void awaitCatchUp(long bound) {
        cluster.await(
                "it has caught up",
                bound,
                () -> store(lagging).revision() == store(leader).revision());
    }

    @Case("S55")
    @Test
    void historyFollowsTheSnapshotAndOutlivesAPowerLoss() {
        awaitCatchUp(10 * SECOND);
        assertThat(store(lagging).oldestRevision()).isZero();
        for (SimNode node : List.of(lagging, leader)) {
            node.losePower();
            node.start();
            assertThat(store(node).revision()).isGreaterThan(100);
            assertThat(store(node).oldestRevision()).isZero();
        }
    }

    @Test
    void leaderCountsTheHistoryInTheProgress() {
        cluster.network()
                .drop(m -> m instanceof Message.InstallSnapshot chunk
                        && chunk.offset() >= chunk.snapshot().bytes()
                        && chunk.bytes().length > 0);
        cluster.run(5 * SECOND);
        NodeStatus.SnapshotProgress progress = Scenario.status(leader).membership().peers().stream()
                .map(NodeStatus.Peer::installing)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        assertThat(progress.doneBytes())
                .isEqualTo(progress.snapshot().bytes())
                .isLessThan(progress.totalBytes());
    }

    @Test
    void staleReadWaitsWhileTheSnapshotIsLoaded() {
        long before = store(lagging).revision();
        cluster.await("the old state is gone", 10 * SECOND, () -> store(lagging).isDiscarded());
        lagging.stallDisk(SECOND, () -> {});
        CapturedReply<StateMachine.Answer> read = new CapturedReply<>();
        lagging.offer(new Input.Read(new Query.Get(new byte[] {'k'}), true, read, Runnable::run));
        cluster.await("the read is answered", 2 * SECOND, read::isAnswered);
        QueryResult.Got got = (QueryResult.Got) requireNonNull(read.value());
        assertThat(requireNonNull(got.item()).modRevision()).isGreaterThan(before);
    }
}
