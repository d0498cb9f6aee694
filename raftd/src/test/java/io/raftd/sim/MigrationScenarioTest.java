package io.raftd.sim;

import static io.raftd.sim.MixedReleases.NEW;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.Contents;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Message;
import io.raftd.storage.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated scenarios in which a leader migrates a cluster that an older release has stored. */
class MigrationScenarioTest {
    private static final int BASE = Configuration.BASE_LEVEL;

    private static Scenario oldCluster(int nodes, int level) {
        Scenario cluster = Scenario.ofRelease(nodes, level);
        CapturedReply<Result> written = cluster.put(cluster.leader(), "old");
        cluster.await("the write succeeds", SECOND, () -> written.value() != null);
        cluster.run(SECOND);
        assertThat(levels(cluster.nodes())).containsOnly(level);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(node -> node.install(NEW));
        return cluster;
    }

    private static List<Integer> levels(List<SimNode> nodes) {
        return nodes.stream()
                .map(node -> requireNonNull(status(node).membership().configuration())
                        .featureLevel())
                .toList();
    }

    private static void awaitLeader(Scenario cluster) {
        cluster.await(
                "a leader is elected",
                5 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != null);
    }

    /** The simulator's invariants check that the replicas agree, and that no entry is lost. */
    private static void assertMigrated(Scenario cluster, List<SimNode> nodes) {
        awaitLeader(cluster);
        cluster.write();
        cluster.run(SECOND);
        assertThat(levels(nodes)).containsOnly(BASE);
        for (SimNode node : nodes) {
            assertThat(requireNonNull(Identity.read(node.files())).format()).isEqualTo(BASE);
            StoreReader store =
                    requireNonNull(node.process()).services().store().reader();
            assertThat(Contents.of(store).items())
                    .anyMatch(item -> new String(item.key(), UTF_8).equals("old"));
        }
    }

    @Case("S33/level")
    @Test
    void newClusterIsFoundedAtTheNewestLevel() {
        Scenario cluster = Scenario.of(3);
        assertThat(levels(cluster.nodes())).containsOnly(NEW);
        assertThat(status(cluster.leader()).membership().index()).isOne();
        assertThat(lastIndex(cluster.leader()))
                .as("the members, the leader, the trim")
                .isEqualTo(3);
        for (SimNode node : cluster.nodes()) {
            assertThat(requireNonNull(Identity.read(node.files())).format()).isEqualTo(NEW);
        }
    }

    @Case("S33/level")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void writeWaitsUntilTheLeaderHasRaisedTheLevelAndTrimmedTheHistory(int level) {
        Scenario cluster = oldCluster(3, level);
        cluster.network().drop(Message.AppendReply.class::isInstance);
        cluster.nodes().forEach(SimNode::start);
        awaitLeader(cluster);
        long elected = lastIndex(cluster.leader());

        CapturedReply<Result> early = cluster.put(cluster.leader(), "early");
        cluster.run(Scenario.HEARTBEAT);
        assertThat(lastIndex(cluster.leader())).isEqualTo(elected);
        cluster.network().drop(m -> false);
        cluster.await("the write succeeds", SECOND, () -> early.value() != null);

        assertThat(status(cluster.leader()).membership().index()).isEqualTo(elected + 1);
        assertThat(lastIndex(cluster.leader())).isEqualTo(elected + 3);
        assertMigrated(cluster, cluster.nodes());
    }

    @Case("S33/level")
    @Test
    void quorumIsEnough() {
        Scenario cluster = oldCluster(3, 1);
        List<SimNode> quorum = cluster.nodes().subList(0, 2);
        quorum.forEach(SimNode::start);
        assertMigrated(cluster, quorum);
    }

    @Case("S33/level")
    @Test
    void memberWithoutTheLevelReceivesNoEntries() {
        Scenario cluster = oldCluster(3, 1);
        SimNode older = cluster.nodes().get(2);
        older.install(1);
        List<SimNode> quorum = cluster.nodes().subList(0, 2);
        quorum.forEach(SimNode::start);
        assertMigrated(cluster, quorum);

        older.start();
        cluster.run(3 * LONGEST_TIMEOUT);
        assertThat(levels(List.of(older))).containsOnly(1);

        older.install(NEW);
        cluster.run(3 * LONGEST_TIMEOUT);
        assertMigrated(cluster, cluster.nodes());
    }

    @Test
    void nodeWithAFullDiskOutlivesTheMigration() {
        Scenario cluster = oldCluster(3, 1);
        SimNode full = cluster.nodes().get(2);
        full.prioritize(0);
        full.start();
        cluster.run(SECOND);
        int starts = full.starts();
        full.files().space().setFree(0);
        cluster.run(5 * SECOND);
        List<SimNode> quorum = cluster.nodes().subList(0, 2);
        quorum.forEach(SimNode::start);
        cluster.run(5 * LONGEST_TIMEOUT);

        assertMigrated(cluster, quorum);

        cluster.run(5 * SECOND);
        assertThat(full.starts()).isEqualTo(starts);
        assertThat(status(full).alarms().full()).isTrue();
    }

    /** The first node to reach its n-th file operation takes the power of all with it. */
    @Case("S33/level")
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 3", "3, 1", "3, 4"})
    void powerLossAtAnyWriteLosesNothing(int nodes, int level) {
        int crashes = 0;
        for (boolean done = false; !done; crashes++) {
            Scenario cluster = oldCluster(nodes, level);
            List<SimNode> all = cluster.nodes();
            all.forEach(SimNode::start);
            for (SimNode node : all) {
                node.files().faults().killAfter(crashes);
            }
            cluster.await(
                    "a node dies, or all have stored the migration",
                    5 * LONGEST_TIMEOUT,
                    () -> !all.stream().allMatch(SimNode::isUp)
                            || all.stream().allMatch(MigrationScenarioTest::hasStoredIt));
            done = all.stream().allMatch(SimNode::isUp);
            all.forEach(SimNode::cancelCrash);
            all.forEach(SimNode::losePower);
            all.forEach(SimNode::startIfDown);
            assertMigrated(cluster, all);
        }
        assertThat(crashes).isGreaterThan(10);
    }

    private static boolean hasStoredIt(SimNode node) {
        NodeStatus status = node.status();
        return status != null
                && status.membership().index() > 1
                && status.log().appliedIndex() > status.membership().index()
                && status.log().durableIndex() == status.log().lastIndex();
    }
}
