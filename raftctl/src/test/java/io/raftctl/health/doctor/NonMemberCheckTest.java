package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Steps;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about nodes that answer but are not members. */
class NonMemberCheckTest {
    private static Status.Builder nonMember(String id, int life, String state) {
        return Status.newBuilder()
                .setNode(id)
                .setDisk(FactsFixture.disk(id, life))
                .setAddress("127.0.0.1:700" + id.substring(1))
                .setState(state);
    }

    /** Returns the status of a node that restarted with an empty disk. */
    static Status wiped(String id) {
        return nonMember(id, 2, "waiting")
                .setHint("n1 does not know this directory")
                .build();
    }

    @Test
    void suggestsReplacingMemberThatLostItsDisk() {
        FactsFixture fixture = new FactsFixture().silent("n3").nonMember("wiped", wiped("n3"));
        Finding finding = fixture.finding(FindingCode.LOST_DISK);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).hasToString("raftctl member replace n3 n3");
        assertThat(finding.evidence())
                .containsEntry("memberDiskId", new UUID(1, "n3".hashCode()).toString())
                .containsEntry("diskId", new UUID(2, "n3".hashCode()).toString());
    }

    @Test
    void duplicateOfReachableMemberIsOnlyWaiting() {
        FactsFixture fixture = new FactsFixture().nonMember("other", wiped("n3"));
        assertThat(fixture.codes()).containsExactly(FindingCode.WAITING);
    }

    @Test
    void suggestsAddingWaitingNode() {
        FactsFixture fixture = new FactsFixture()
                .nonMember(
                        "n4",
                        nonMember("n4", 1, "waiting").setHint("to be admitted").build());
        Finding finding = fixture.finding(FindingCode.WAITING);
        assertThat(finding.message()).isEqualTo("n4 is not a member yet");
        assertThat(Steps.labelled(finding.steps())).startsWith("n4 reports: to be admitted");
        assertThat(finding.next()).hasToString("raftctl member add n4 127.0.0.1:7004");
        assertThat(fixture.exit()).isZero();
    }

    @Test
    void reportsNodeOfAnotherCluster() {
        UUID other = new UUID(6, 6);
        Status status =
                nonMember("n9", 1, "member").setCluster(Uuids.bytes(other)).build();
        FactsFixture fixture = new FactsFixture().nonMember("n9", status);
        assertThat(fixture.codes()).containsExactly(FindingCode.OTHER_CLUSTER);
        assertThat(fixture.finding(FindingCode.OTHER_CLUSTER).evidence())
                .containsEntry("clusterId", other.toString());
    }

    @Test
    void reportsUnlistedNodeOfThisCluster() {
        Status status =
                nonMember("n9", 1, "member").setCluster(FactsFixture.CLUSTER).build();
        assertThat(new FactsFixture().nonMember("n9", status).codes())
                .containsExactly(FindingCode.NO_MEMBER);
    }

    @Test
    void reportsRemovedNodeStillRunning() {
        Status status =
                nonMember("n9", 1, "member").setCluster(FactsFixture.CLUSTER).build();
        FactsFixture fixture = new FactsFixture().nonMember("n9", status).all(each -> {
            if (!each.getNode().equals("n9")) {
                each.addRemovedBuilder().setNode("n9").setDisk(FactsFixture.disk("n9", 1));
            }
        });
        assertThat(fixture.codes()).containsExactly(FindingCode.REMOVED_ANSWERS);
    }
}
