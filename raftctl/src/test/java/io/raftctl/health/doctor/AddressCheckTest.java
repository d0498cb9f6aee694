package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.Status;
import org.junit.jupiter.api.Test;

/** Tests how {@code raftctl doctor} detects members that have moved to a new address. */
class AddressCheckTest {
    @Test
    void detectsMoveFromMembersOwnStatus() {
        Finding finding =
                new FactsFixture().moved("n3", "127.0.0.1:7009").finding(FindingCode.MOVED);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).hasToString("raftctl member update n3 127.0.0.1:7009");
        assertThat(finding.evidence())
                .containsEntry("address", "127.0.0.1:7009")
                .containsEntry("configAddress", "127.0.0.1:7003");
    }

    @Test
    void memberThatAnswersAtItsStoredAddressStaysThere() {
        Finding finding = new FactsFixture()
                .node("n3", status -> status.setAddress("127.0.0.1:7009"))
                .finding(FindingCode.MOVED);
        assertThat(finding.next()).hasToString("raftctl member list");
        assertThat(finding.steps().get(0))
                .hasToString("restart n3 with --advertise 127.0.0.1:7003");
    }

    private static void reportMovedPeer(Status.Builder status, String node, String address) {
        status.addElsewhere(FactsFixture.member(node).toBuilder().setAddress(address));
    }

    /**
     * raftctl tries n3 only at its old address, so waiting for n3 would not help. The findings
     * MOVED and UNREACHABLE must both suggest updating the address.
     */
    @Test
    void detectsMoveFromPeerReports() {
        FactsFixture fixture = new FactsFixture()
                .silent("n3")
                .node("n1", status -> reportMovedPeer(status, "n3", "127.0.0.1:7009"));
        String update = "member update n3 127.0.0.1:7009";
        assertThat(fixture.finding(FindingCode.MOVED).next()).hasToString("raftctl " + update);
        assertThat(fixture.finding(FindingCode.UNREACHABLE).next())
                .hasToString("raftctl " + update);
    }

    @Test
    void suggestsUpdateWhenMoveBreaksQuorum() {
        FactsFixture fixture = new FactsFixture()
                .silent("n2")
                .silent("n3")
                .node("n1", status -> reportMovedPeer(status, "n3", "127.0.0.1:7009"));
        assertThat(fixture.finding(FindingCode.NO_QUORUM).next())
                .hasToString("raftctl member update n3 127.0.0.1:7009");
    }

    @Test
    void aliasOfSameAddressIsNotAMove() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.setAddress("localhost:7003"));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void suggestsUpdateWhenMovesPreventElection() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.clearLeader().clearPeers().setRole("precandidate"))
                .moved("n1", "127.0.0.1:8001")
                .moved("n2", "127.0.0.1:8002")
                .moved("n3", "127.0.0.1:8003");
        assertThat(fixture.finding(FindingCode.NO_LEADER).next())
                .hasToString("raftctl member update n1 127.0.0.1:8001");
    }
}
