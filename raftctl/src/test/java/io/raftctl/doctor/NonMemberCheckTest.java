package io.raftctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NonMemberCheckTest {
    private static Status.Builder stranger(String id, int life, String state) {
        return Status.newBuilder()
                .setNode(id)
                .setDisk(FactsFixture.disk(id, life))
                .setAddress("127.0.0.1:700" + id.substring(1))
                .setState(state);
    }

    /** The node with an empty disk in place of its own. */
    static Status wiped(String id) {
        return stranger(id, 2, "waiting")
                .setHint("n1 does not know this directory")
                .build();
    }

    @Test
    void aMemberOnAnotherDiskIsToTakeItsOwnPlace() {
        FactsFixture patient = new FactsFixture().silent("n3").stranger("wiped", wiped("n3"));
        Finding finding = patient.finding(FindingCode.LOST_DISK);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).isEqualTo("member replace n3 n3");
        assertThat(finding.evidence())
                .containsEntry("memberDiskId", new UUID(1, "n3".hashCode()).toString())
                .containsEntry("diskId", new UUID(2, "n3".hashCode()).toString());
    }

    @Test
    void whileTheMemberAnswersTheOtherOnlyWaits() {
        FactsFixture patient = new FactsFixture().stranger("other", wiped("n3"));
        assertThat(patient.codes()).containsExactly(FindingCode.WAITING);
    }

    @Test
    void whoWaitsSaysForWhat() {
        FactsFixture patient = new FactsFixture()
                .stranger(
                        "n4",
                        stranger("n4", 1, "waiting").setHint("to be admitted").build());
        Finding finding = patient.finding(FindingCode.WAITING);
        assertThat(finding.message()).isEqualTo("n4: to be admitted");
        assertThat(finding.next()).isEqualTo("member add n4 127.0.0.1:7004");
        assertThat(DiagnosisVerdict.of(patient.findings())).isEqualTo(DiagnosisVerdict.HEALTHY);
    }

    @Test
    void aNodeOfAnotherClusterIsNamed() {
        UUID other = new UUID(6, 6);
        Status status =
                stranger("n9", 1, "member").setCluster(Uuids.bytes(other)).build();
        FactsFixture patient = new FactsFixture().stranger("n9", status);
        assertThat(patient.codes()).containsExactly(FindingCode.OTHER_CLUSTER);
        assertThat(patient.finding(FindingCode.OTHER_CLUSTER).evidence())
                .containsEntry("clusterId", other.toString());
    }

    @Test
    void aNodeOfThisClusterThatIsNotListedIsNamed() {
        Status status =
                stranger("n9", 1, "member").setCluster(FactsFixture.CLUSTER).build();
        assertThat(new FactsFixture().stranger("n9", status).codes())
                .containsExactly(FindingCode.NO_MEMBER);
    }

    @Test
    void whoWasRemovedShouldRunNoMore() {
        Status status =
                stranger("n9", 1, "member").setCluster(FactsFixture.CLUSTER).build();
        FactsFixture patient = new FactsFixture().stranger("n9", status).all(each -> {
            if (!each.getNode().equals("n9")) {
                each.addRemovedBuilder().setNode("n9").setDisk(FactsFixture.disk("n9", 1));
            }
        });
        assertThat(patient.codes()).containsExactly(FindingCode.REMOVED_ANSWERS);
    }
}
