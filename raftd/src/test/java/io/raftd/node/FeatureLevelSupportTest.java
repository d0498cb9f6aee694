package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.FeatureLevelSupport.Laggard;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests which feature level a cluster can reach, and which members prevent a higher level. A
 * feature level is a numbered set of features. A cluster can move to a level only if every member
 * supports that level.
 */
class FeatureLevelSupportTest {
    private static final Configuration CLUSTER =
            new Configuration(new Group(List.of(member(1), member(2)), List.of(member(3))), null);

    private final Map<ReplicaId, PeerCapabilities> capabilities = new HashMap<>();

    private static Member member(int i) {
        return new Member(new ReplicaId("n" + i, new UUID(i, i)), "host:" + i);
    }

    private FeatureLevelSupport support(Configuration c, int... levels) {
        capabilities.clear();
        for (int i = 0; i < levels.length; i++) {
            if (levels[i] > 0) {
                capabilities.put(member(i + 1).replica(), new PeerCapabilities(levels[i], 0));
            }
        }
        return FeatureLevelSupport.of(c, capabilities);
    }

    @Test
    void noMemberLagsWhenAllSupportTheSameLevel() {
        assertThat(support(CLUSTER, 2, 2, 2)).isEqualTo(new FeatureLevelSupport(2, List.of()));
        assertThat(support(CLUSTER, 1, 1, 1)).isEqualTo(new FeatureLevelSupport(1, List.of()));
    }

    @Test
    void olderLearnerHoldsLevelBack() {
        assertThat(support(CLUSTER, 2, 2, 1))
                .isEqualTo(new FeatureLevelSupport(1, List.of(new Laggard("n3", 1))));
    }

    @Test
    void memberWithUnknownLevelHoldsLevelBack() {
        assertThat(support(CLUSTER.atLevel(5), 6, 0, 6))
                .isEqualTo(new FeatureLevelSupport(5, List.of(new Laggard("n2", 0))));
        assertThat(support(CLUSTER.atLevel(2), 2, 0, 2))
                .as("no member holds back a level that the cluster has already reached")
                .isEqualTo(new FeatureLevelSupport(2, List.of()));
    }

    @Test
    void silentMemberDoesNotHoldBackALevelToWhichTheClusterWouldRise() {
        Map<ReplicaId, PeerCapabilities> own =
                Map.of(member(1).replica(), new PeerCapabilities(Configuration.BASE_LEVEL, 0));
        assertThat(FeatureLevelSupport.of(CLUSTER, own))
                .isEqualTo(new FeatureLevelSupport(Configuration.BASE_LEVEL, List.of()));
    }

    @Test
    void reportsMemberDowngradedBelowCurrentLevel() {
        assertThat(support(CLUSTER.atLevel(2), 2, 1, 0))
                .isEqualTo(new FeatureLevelSupport(2, List.of(new Laggard("n2", 1))));
    }
}
