package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about configurations and fault tolerance. */
class ConfigurationCheckTest {
    @Test
    void reportsOutdatedConfiguration() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.setConfigIndex(9))
                .node("n2", status -> status.setConfigIndex(1));
        Finding finding = fixture.finding(FindingCode.OTHER_CONFIGURATION);
        assertThat(finding.nodes()).containsExactly("n2");
        assertThat(finding.evidence())
                .containsEntry("configIndex", 1L)
                .containsEntry("leaderConfigIndex", 9L)
                .containsEntry("voters", List.of("n1", "n2", "n3"));
        assertThat(fixture.codes()).containsExactly(FindingCode.OTHER_CONFIGURATION);
    }

    @Test
    void memberThatIsBeingSentASnapshotWillGetTheConfigurationWithIt() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.setConfigIndex(9))
                .node("n2", status -> status.setConfigIndex(1))
                .peer(
                        "n2",
                        peer -> peer.setTransfer(SnapshotTransfer.newBuilder().setTotalBytes(9)));
        assertThat(fixture.codes()).doesNotContain(FindingCode.OTHER_CONFIGURATION);
    }

    @Test
    void damagedNodeHasNoConfigurationToCompare() {
        FactsFixture fixture = new FactsFixture()
                .node(
                        "n2",
                        status -> status.setState("damaged").setConfigIndex(0).clearVoters());
        assertThat(fixture.codes())
                .contains(FindingCode.DAMAGED)
                .doesNotContain(FindingCode.OTHER_CONFIGURATION);
    }

    @Test
    void ignoresConfigurationStillReplicating() {
        FactsFixture fixture = new FactsFixture()
                .at(1, "n1", status -> status.setConfigIndex(9))
                .at(1, "n3", status -> status.setConfigIndex(12));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void reportsConfigurationNewerThanLeaders() {
        FactsFixture fixture = new FactsFixture().node("n2", status -> status.setConfigIndex(9));
        assertThat(fixture.finding(FindingCode.OTHER_CONFIGURATION).nodes()).containsExactly("n2");
    }

    @Test
    void reportsDifferentVotersAtSameIndex() {
        FactsFixture fixture = new FactsFixture().node("n2", status -> status.removeVoters(2));
        assertThat(fixture.finding(FindingCode.OTHER_CONFIGURATION).message())
                .contains("have different voter lists");
    }

    @Test
    void reportsJointConfigurationOnlyIfItPersists() {
        FactsFixture fixture = new FactsFixture().all(status -> status.setJoint(true));
        assertThat(fixture.codes()).containsExactly(FindingCode.STAYS_JOINT);
        assertThat(fixture.at(0, "n1", status -> status.setJoint(false)).codes())
                .isEmpty();
    }

    @Test
    void notesEvenNumberOfVoters() {
        FactsFixture fixture = new FactsFixture(4);
        assertThat(fixture.codes()).containsExactly(FindingCode.EVEN_VOTERS);
        assertThat(fixture.finding(FindingCode.EVEN_VOTERS).message())
                .isEqualTo("4 voters tolerate no more failures than 3 would");
        assertThat(fixture.exit()).isZero();
    }

    @Test
    void notesSingleVoter() {
        FactsFixture fixture = new FactsFixture(1);
        assertThat(fixture.codes()).containsExactly(FindingCode.SINGLE_VOTER);
        assertThat(fixture.exit()).isZero();
    }

    @Test
    void warnsWhenNextFailureLosesQuorum() {
        assertThat(new FactsFixture(5).silent("n5").codes())
                .containsExactly(FindingCode.UNREACHABLE);
        assertThat(new FactsFixture(5)
                        .silent("n5")
                        .silent("n4")
                        .finding(FindingCode.NO_SPARE)
                        .evidence())
                .containsEntry("reachable", 3L)
                .containsEntry("canLose", 0L);
    }

    @Test
    void voterWithFullDiskDoesNotCountTowardsFaultTolerance() {
        Finding finding = new FactsFixture()
                .node("n3", status -> status.addAlarms("NO_SPACE"))
                .finding(FindingCode.NO_SPARE);
        assertThat(finding.evidence()).containsEntry("reachable", 3L).containsEntry("canLose", 0L);
        assertThat(Steps.labelled(finding.steps()))
                .containsExactly("next: do not stop n1 or n2 until n3 works again");
    }

    @Test
    void reportsABootstrapListWithoutWhichTheOtherVotersHaveAQuorum() {
        FactsFixture grown = new FactsFixture();
        grown.node("n1", status -> status.addBootstrap(FactsFixture.member("n1")));
        assertThat(grown.finding(FindingCode.STALE_BOOTSTRAP).message())
                .isEqualTo("n1 would create a second cluster if restarted with an empty disk");
        grown.node("n1", status -> status.addBootstrap(FactsFixture.member("n2")));
        assertThat(grown.codes()).isEmpty();
    }
}
