package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how a node remembers the capabilities that members report in handshakes. */
class MemberCapabilitiesTest {
    private static final Member N1 = member(1);
    private static final Member N2 = member(2);
    private static final Member N3 = member(3);
    private static final PeerCapabilities OWN = new PeerCapabilities(2, 10);
    private static final PeerCapabilities OTHER = new PeerCapabilities(1, 20);

    private final MemberCapabilities capabilities =
            new MemberCapabilities(N1.replica(), OWN, Configuration.of(List.of(N1, N2)));

    private static Member member(int i) {
        return new Member(new ReplicaId("n" + i, new UUID(i, i)), "host:" + i);
    }

    @Test
    void keepsLatestReportOfEachMember() {
        assertThat(capabilities.known()).isEqualTo(Map.of(N1.replica(), OWN));
        capabilities.met(N2.replica(), OTHER);
        assertThat(capabilities.known()).isEqualTo(Map.of(N1.replica(), OWN, N2.replica(), OTHER));
        capabilities.met(N2.replica(), OWN);
        assertThat(capabilities.known()).containsEntry(N2.replica(), OWN);
    }

    @Test
    void onlyMembersAreKnown() {
        capabilities.met(N3.replica(), OTHER);
        assertThat(capabilities.known()).containsOnlyKeys(N1.replica());
        capabilities.met(N2.replica(), OTHER);
        capabilities.use(Configuration.of(List.of(N2, N3)));
        capabilities.met(N3.replica(), OTHER);
        assertThat(capabilities.known()).containsOnlyKeys(N1.replica(), N2.replica(), N3.replica());
        capabilities.use(Configuration.of(List.of(N1, N3)));
        assertThat(capabilities.known()).containsOnlyKeys(N1.replica(), N3.replica());
    }

    @Test
    void stateLimitIsSmallestReportedLimit() {
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(10);
        capabilities.met(N2.replica(), new PeerCapabilities(1, 0));
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(10);
        capabilities.met(N2.replica(), new PeerCapabilities(1, 5));
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(5);
        capabilities.use(Configuration.of(List.of(N1, N3)));
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(10);
    }

    @Test
    void earlierLimitCountsUntilItsMemberReportsOrLeaves() {
        capabilities.recall(Map.of(N2.replica().disk(), 5L, N3.replica().disk(), 1L));
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(5);
        assertThat(capabilities.known()).containsOnlyKeys(N1.replica());
        capabilities.met(N2.replica(), OTHER);
        assertThat(capabilities.lowestLimit(0).bytes()).isEqualTo(10);
    }

    @Test
    void learnerThatCannotHoldTheStateDoesNotLimitIt() {
        Member voter = new Member(new ReplicaId("v", new UUID(1, 1)), "v:1");
        Member learner = new Member(new ReplicaId("l", new UUID(2, 2)), "l:1");
        MemberCapabilities two = new MemberCapabilities(
                voter.replica(),
                new PeerCapabilities(4, 1000),
                new Configuration(new Configuration.Group(List.of(voter), List.of(learner)), null));
        two.met(learner.replica(), new PeerCapabilities(4, 100));
        assertThat(two.lowestLimit(150)).isEqualTo(new MemberCapabilities.Limit(100, "l", true));
        assertThat(two.lowestLimit(300)).isEqualTo(new MemberCapabilities.Limit(1000, "", false));
    }
}
