package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about voters that share a host. */
class SharedHostCheckTest {
    /**
     * Builds a cluster with one voter at each address. n1 gets the first address, n2 the second,
     * and so on.
     */
    private static FactsFixture at(String... addresses) {
        return new FactsFixture(addresses.length).all(status -> {
            for (int i = 0; i < addresses.length; i++) {
                MemberInfo.Builder voter = status.getVotersBuilder(i);
                voter.setAddress(addresses[i]);
                address(status, voter);
            }
        });
    }

    private static void address(Status.Builder status, MemberInfo.Builder voter) {
        if (voter.getNode().equals(status.getNode())) {
            status.setAddress(voter.getAddress());
        }
    }

    @Test
    void warnsIfQuorumDependsOnOneHost() {
        FactsFixture fixture = at("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.1:7002");
        assertThat(fixture.codes()).containsExactly(FindingCode.HOST_HOLDS_QUORUM);
        Finding finding = fixture.finding(FindingCode.HOST_HOLDS_QUORUM);
        assertThat(finding.nodes()).containsExactly("n1", "n3");
        assertThat(finding.evidence())
                .containsEntry("host", "10.0.0.1")
                .containsEntry("reachableWithout", 1L);
    }

    @Test
    void notesSharedHostIfQuorumSurvivesItsLoss() {
        FactsFixture fixture = at("a:1", "b:1", "c:1", "d:1", "A:2");
        assertThat(fixture.codes()).containsExactly(FindingCode.SHARED_HOST);
        assertThat(fixture.finding(FindingCode.SHARED_HOST).nodes()).isEqualTo(List.of("n1", "n5"));
    }

    @Test
    void ignoresSeparateHostsAndLoopback() {
        assertThat(at("a:1", "b:1", "[fe80::1]:1").codes()).isEmpty();
        assertThat(at("[::1]:1", "[::1]:2", "[::1]:3").codes()).isEmpty();
        assertThat(at("localhost:1", "localhost:2", "localhost:3").codes()).isEmpty();
    }
}
