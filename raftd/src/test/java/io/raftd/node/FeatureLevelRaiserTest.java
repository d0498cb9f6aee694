package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.Raft;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FeatureLevelRaiserTest {
    private static final UUID RANDOM = UUID.fromString("7c9e6679-7425-40de-944b-e07fc1f90ae7");
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 2));

    /** {@code other} is the level that n2 has reported, or 0 if it has not. */
    private static int usableLevel(UUID cluster, int level, int other) {
        return raiser(cluster, level, other, Map.of()).usableLevel();
    }

    private static FeatureLevelRaiser raiser(
            UUID cluster, int level, int other, Map<UUID, Long> earlier) {
        Configuration members = Configuration.of(
                        List.of(new Member(N1, "n1:1"), new Member(N2, "n2:1")))
                .atLevel(level);
        LogSummary log = LogSummary.of(Entry.genesis(cluster, members, 0));
        Raft raft = new Raft(
                N1,
                Settings.of(1_000_000_000, 100_000_000),
                bound -> 0,
                new StoredState(HardState.NONE, null, log),
                0);
        var capabilities = new MemberCapabilities(N1, new PeerCapabilities(3, 0), members);
        capabilities.recall(Map.of(), earlier);
        if (other > 0) {
            capabilities.met(N2, new PeerCapabilities(other, 0));
        }
        return new FeatureLevelRaiser(raft, capabilities, ClusterIds.automaticLevel(cluster));
    }

    @Test
    void onlyALevelThatNeedsTheOperatorNeedsFreshReports() {
        Map<UUID, Long> earlier = Map.of(N2.disk(), 3L);
        assertThat(raiser(ClusterIds.founded(RANDOM, 3), 1, 0, earlier).heldBack(3))
                .isNull();
        assertThat(raiser(RANDOM, 1, 0, earlier).heldBack(2)).isNull();
        assertThat(raiser(RANDOM, 1, 0, earlier).heldBack(3)).isNotNull();
        assertThat(raiser(RANDOM, 1, 3, earlier).heldBack(3)).isNull();
    }

    @Test
    void aClusterRisesByItselfToItsFoundersLevelIfAllMembersSupportIt() {
        UUID founded = ClusterIds.founded(RANDOM, 3);
        assertThat(founded).hasToString("7c9e6679-7425-8003-944b-e07fc1f90ae7");
        assertThat(usableLevel(founded, 1, 3)).isEqualTo(3);
        assertThat(usableLevel(founded, 2, 2)).isEqualTo(2);
        assertThat(usableLevel(founded, 2, 0)).isEqualTo(2);
    }

    @Test
    void aRestoredClusterRisesAsFarAsItsParent() {
        UUID parent = ClusterIds.founded(new UUID(1, 1), 3);
        assertThat(usableLevel(ClusterIds.successor(RANDOM, parent), 2, 3)).isEqualTo(3);
        assertThat(usableLevel(ClusterIds.successor(RANDOM, new UUID(1, 1)), 2, 3))
                .isEqualTo(2);
    }

    @Test
    void anUpgradedClusterWaitsForTheOperator() {
        assertThat(usableLevel(RANDOM, 1, 3)).isEqualTo(2);
        assertThat(usableLevel(RANDOM, 2, 3)).isEqualTo(2);
        assertThat(usableLevel(RANDOM, 3, 0)).isEqualTo(3);
    }
}
