package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.NodeStatus;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link AddressClaim}, which protects against this mistake: a node loses its data directory
 * and is restarted as a new one-node cluster. The old cluster still connects to the node and asks
 * for its old disk id. Such a connection is a "claim". The node must stop serving clients only if
 * the claims persist.
 */
class AddressClaimTest {
    private static final UUID OTHER = new UUID(8, 8);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final AddressClaim claim = new AddressClaim(null);
    private final NodeStatus alone = status(new Member(SampleMessages.N1, "127.0.0.1:7001"));

    @Test
    void refusesClientsOnceClaimPersists() {
        assertThat(claim.heard(claimingHello(), alone, 0)).isFalse();
        assertThat(claim.heard(claimingHello(), alone, AddressClaim.MIN_DURATION - 1))
                .isFalse();
        assertThat(claim.refusal(0)).isNull();
        assertThat(claim.heard(claimingHello(), alone, AddressClaim.MIN_DURATION))
                .isTrue();
        assertThat(claim.refusal(0))
                .asString()
                .contains("n1 is a member of cluster " + OTHER, "--join 127.0.0.1:7002")
                .contains("--cluster " + SampleMessages.CLUSTER);
    }

    @Test
    void firstClaimStandsUntilItExpires() {
        assertThat(claim.stands(0)).isFalse();
        claim.heard(claimingHello(), alone, 0);
        assertThat(claim.stands(AddressClaim.EXPIRY)).isTrue();
        assertThat(claim.stands(AddressClaim.EXPIRY + 1)).isFalse();
    }

    @Test
    void reportsClaimOnlyOnce() {
        claim.heard(claimingHello(), alone, 0);
        assertThat(claim.heard(claimingHello(), alone, AddressClaim.MIN_DURATION))
                .isTrue();
        assertThat(claim.heard(claimingHello(), alone, AddressClaim.MIN_DURATION + SECOND))
                .isFalse();
        assertThat(claim.refusal(0)).isNotNull();
    }

    @Test
    void ignoresOccasionalConnections() {
        for (int i = 0; i < 10; i++) {
            long now = i * (AddressClaim.EXPIRY + 1);
            assertThat(claim.heard(claimingHello(), alone, now)).isFalse();
        }
    }

    @Test
    void ignoresClaimWhenClusterHasSeveralMembers() {
        NodeStatus grown = status(
                new Member(SampleMessages.N1, "127.0.0.1:7001"),
                new Member(SampleMessages.N2, "127.0.0.1:7002"));
        assertNoClaim(claim, grown, h -> h);
    }

    @Test
    void leaderOfTheParentClusterCountsAtOnce() {
        AddressClaim restored = new AddressClaim(OTHER);
        Hello hello = claimingHello().toBuilder().setLeadsTarget(true).build();
        assertThat(restored.heard(hello, alone, 0)).isTrue();
        assertThat(restored.refusal(0))
                .asString()
                .contains("--join 127.0.0.1:7002", "stop all nodes of the old cluster");
    }

    @Test
    void leaderOfTheParentClusterCountsForGoodOnlyIfItLasts() {
        AddressClaim restored = new AddressClaim(OTHER);
        Hello hello = claimingHello().toBuilder().setLeadsTarget(true).build();
        restored.heard(hello, alone, 0);
        assertThat(restored.refusal(31 * SECOND)).isNull();

        assertThat(restored.heard(hello, alone, 40 * SECOND)).isTrue();
        restored.heard(hello, alone, 60 * SECOND);
        restored.heard(hello, alone, 80 * SECOND);
        assertThat(restored.refusal(1000 * SECOND)).isNotNull();
    }

    @Test
    void ignoresLeftoversOfTheParentCluster() {
        assertNoClaim(new AddressClaim(OTHER), alone, h -> h);
    }

    @Test
    void claimRequiresOtherClusterSameNodeAndOtherDisk() {
        assertNoClaim(claim, alone, h -> h.setCluster(Uuids.bytes(SampleMessages.CLUSTER)));
        assertNoClaim(claim, alone, h -> h.setTargetNode("n9"));
        assertNoClaim(claim, alone, h -> h.setTargetDisk(Uuids.bytes(SampleMessages.N1.disk())));
        assertNoClaim(claim, alone, h -> h.setPurpose(Hello.Purpose.CLIENT));
        assertNoClaim(claim, alone, Hello.Builder::clearCluster);
        assertNoClaim(claim, alone, Hello.Builder::clearTargetDisk);
        assertNoClaim(claim, alone, h -> h.setAddress("\033[2Jhere"));
    }

    private static void assertNoClaim(
            AddressClaim claim, NodeStatus self, UnaryOperator<Hello.Builder> change) {
        Hello hello = change.apply(claimingHello().toBuilder()).build();
        for (int second = 0; second < 10; second++) {
            assertThat(claim.heard(hello, self, second * SECOND)).isFalse();
        }
        assertThat(claim.refusal(0)).isNull();
    }

    /** Returns a handshake from n2 of the old cluster. It is addressed to n1's old disk id. */
    private static Hello claimingHello() {
        return Hello.newBuilder()
                .setPurpose(Hello.Purpose.PEER)
                .setCluster(Uuids.bytes(OTHER))
                .setNode("n2")
                .setDisk(Uuids.bytes(new UUID(9, 9)))
                .setAddress("127.0.0.1:7002")
                .setTargetNode("n1")
                .setTargetDisk(Uuids.bytes(new UUID(7, 7)))
                .build();
    }

    private static NodeStatus status(Member... members) {
        return SampleMessages.status(
                SampleMessages.N1, SampleMessages.CLUSTER, Configuration.of(List.of(members)));
    }
}
