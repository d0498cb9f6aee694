package io.raftd.sim;

import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.HEARTBEAT;
import static io.raftd.sim.Scenario.ROUND_TRIP;
import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message.AppendReply;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios for committing entries despite slow disks, slow links and lost replies. */
class ReplicationScenarioTest {
    @Case("S18")
    @Test
    void leaderWithStalledDiskNeedsBothFollowersToCommit() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        leader.stallDisk(ELECTION_TIMEOUT / 2, () -> {});
        CapturedReply<Result> both = cluster.put(leader, "k");
        cluster.await(
                "the write commits on the disks of the two followers",
                ELECTION_TIMEOUT / 4,
                () -> both.value() != null);
        assertThat(status(leader).log().durableIndex())
                .isLessThan(status(leader).log().commitIndex());

        cluster.followers().get(0).stallDisk(ELECTION_TIMEOUT / 4, () -> {});
        CapturedReply<Result> one = cluster.put(leader, "k");
        cluster.run(ELECTION_TIMEOUT / 8);
        assertThat(one.isAnswered()).isFalse();
        cluster.await(
                "the slow follower lets the write commit",
                ELECTION_TIMEOUT,
                () -> one.value() != null);
    }

    @Case("S18")
    @Test
    void singleNodeAcknowledgesOnlyDurableWrites() {
        Scenario cluster = Scenario.of(1);
        SimNode node = cluster.leader();
        node.stallDisk(10 * ELECTION_TIMEOUT, () -> {});
        CapturedReply<Result> write = cluster.put(node, "k");
        cluster.run(9 * ELECTION_TIMEOUT);
        assertThat(write.isAnswered()).isFalse();
        cluster.await("the write succeeds", 2 * ELECTION_TIMEOUT, () -> write.value() != null);
    }

    /** Each value takes three election timeouts to reach a follower. */
    @Case("S48")
    @Test
    void largeValuesOnSlowLinksAreWrittenWithoutAnElection() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        long before = cluster.highestTerm();
        byte[] value = new byte[3900];
        long transferTime = 3 * ELECTION_TIMEOUT;
        int rate = (int) (value.length * SECOND / transferTime);
        cluster.world().forLinks((from, to) -> cluster.network().narrow(from, to, rate, () -> {}));
        for (int i = 0; i < 3; i++) {
            CapturedReply<Result> write = cluster.put(leader, "k", value);
            cluster.run(transferTime);
            assertThat(write.isAnswered()).isFalse();
            cluster.await("the write succeeds", transferTime, () -> write.value() != null);
        }
        assertThat(cluster.leader()).isSameAs(leader);
        assertThat(cluster.highestTerm()).isEqualTo(before);
    }

    /** The link is full of entries that follow the lost one, and each takes several heartbeats. */
    @Case("S48")
    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void lostMessageOnASlowLinkCausesNoFloodOfRepeats(int heartbeatsPerValue) {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        SimNode far = cluster.followers().get(0);
        byte[] value = new byte[3900];
        long transferTime = heartbeatsPerValue * HEARTBEAT;
        int rate = (int) (value.length * SECOND / transferTime);
        cluster.network().narrow(leader.endpoint(), far.endpoint(), rate, () -> {});
        int values = 7;
        for (int i = 0; i < values; i++) {
            boolean lost = i == 1;
            cluster.network()
                    .drop(message -> lost && message.to().equals(status(far).self()));
            cluster.put(leader, "k", value);
            cluster.run(ROUND_TRIP);
        }
        BooleanSupplier caughtUp = () -> lastIndex(far) == lastIndex(leader);
        cluster.await("the far follower has every value", 2L * values * transferTime, caughtUp);

        cluster.put(leader, "k", value);
        cluster.run(ROUND_TRIP);
        cluster.await("the next value waits for no repeats", 2 * transferTime, caughtUp);
    }

    @Case("S19")
    @Test
    void theLastCommitIsLearntWithoutFurtherWrites() {
        Scenario cluster = Scenario.of(3);
        SimNode leader = cluster.leader();
        cluster.network().drop(AppendReply.class::isInstance);
        CapturedReply<Result> write = cluster.put(leader, "k");
        cluster.run(ELECTION_TIMEOUT / 4);
        assertThat(write.isAnswered()).isFalse();

        cluster.network().heal();
        cluster.await(
                "all nodes have applied the write",
                2 * HEARTBEAT + 2 * ROUND_TRIP,
                () -> cluster.nodes().stream().allMatch(n -> appliedIndex(n) == lastIndex(leader)));
        assertThat(write.value()).isNotNull();
    }
}
