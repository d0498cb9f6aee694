package io.raftctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.Status;
import org.junit.jupiter.api.Test;

class AddressCheckTest {
    @Test
    void aMemberThatSaysThatItIsElsewhereHasMoved() {
        Finding finding = new FactsFixture()
                .node("n3", status -> status.setAddress("127.0.0.1:7009"))
                .finding(FindingCode.MOVED);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).isEqualTo("member update n3 127.0.0.1:7009");
        assertThat(finding.evidence())
                .containsEntry("address", "127.0.0.1:7009")
                .containsEntry("configAddress", "127.0.0.1:7003");
    }

    private static void callsFromElsewhere(Status.Builder status, String node, String address) {
        status.addElsewhere(FactsFixture.member(node).toBuilder().setAddress(address));
    }

    /** The endpoints lead to its old address; the others hear from it. Waiting would not help. */
    @Test
    void whereAMemberCallsFromIsWhereItIs() {
        FactsFixture fixture = new FactsFixture()
                .silent("n3")
                .node("n1", status -> callsFromElsewhere(status, "n3", "127.0.0.1:7009"));
        String update = "member update n3 127.0.0.1:7009";
        assertThat(fixture.finding(FindingCode.MOVED).next()).isEqualTo(update);
        assertThat(fixture.finding(FindingCode.UNREACHABLE).next()).isEqualTo(update);
    }

    @Test
    void aQuorumThatHasMovedIsNotWaitedFor() {
        FactsFixture fixture = new FactsFixture()
                .silent("n2")
                .silent("n3")
                .node("n1", status -> callsFromElsewhere(status, "n3", "127.0.0.1:7009"));
        assertThat(fixture.finding(FindingCode.NO_QUORUM).next())
                .isEqualTo("member update n3 127.0.0.1:7009");
    }

    @Test
    void anotherNameForTheSamePlaceIsNoMove() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.setAddress("localhost:7003"));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void withoutALeaderTheFirstThingToDoIsToSayWhereTheMembersAre() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.clearLeader()
                        .clearPeers()
                        .setRole("precandidate")
                        .setAddress(status.getAddress().replace("700", "800")));
        assertThat(fixture.finding(FindingCode.NO_LEADER).next())
                .isEqualTo("member update n1 127.0.0.1:8001");
    }
}
