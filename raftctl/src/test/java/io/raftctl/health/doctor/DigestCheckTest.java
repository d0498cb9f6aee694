package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code raftctl doctor} compares the state digests of replicas. */
class DigestCheckTest {
    @Test
    void reportsDifferentDigestsAtSameIndex() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.setStateDigest(0xbad));
        Finding finding = fixture.finding(FindingCode.DIVERGED);
        assertThat(finding.nodes()).containsExactly("n1", "n2", "n3");
        assertThat(finding.next()).hasToString("raftctl log compare n1 n2 n3");
        assertThat(finding.evidence())
                .containsEntry("digestIndex", 256L)
                .containsEntry(
                        "stateDigests",
                        List.of(
                                "n1 000000000000feed",
                                "n2 000000000000feed",
                                "n3 0000000000000bad"));
        assertThat(Assessment.of(fixture.poll(1)).has(FindingCode.DIVERGED)).isTrue();
        assertThat(fixture.exit()).isEqualTo(9);
    }

    /**
     * n1 reports its digest for index 256 in the first poll, and n2 does so in the second. The
     * divergence shows only when the polls are compared.
     */
    @Test
    void comparesDigestsAcrossPolls() {
        FactsFixture fixture = new FactsFixture(2)
                .at(1, "n1", status -> status.setDigestIndex(512).setStateDigest(2))
                .at(0, "n2", status -> status.setDigestIndex(0))
                .at(1, "n2", status -> status.setStateDigest(0xbad));
        assertThat(Assessment.of(fixture.poll(1)).has(FindingCode.DIVERGED)).isFalse();
        assertThat(fixture.codes()).containsExactly(FindingCode.DIVERGED, FindingCode.EVEN_VOTERS);
        fixture.at(1, "n2", status -> status.setStateDigest(0xfeed));
        assertThat(fixture.codes()).containsExactly(FindingCode.EVEN_VOTERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void restartedNodeIsComparedAtItsAppliedIndex(String restarted) {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.setAppliedDigest(1))
                .node("n3", status -> status.setStateDigest(0xbad).setAppliedDigest(2))
                .node(restarted, status -> status.setDigestIndex(0));
        assertThat(fixture.codes()).containsExactly(FindingCode.DIVERGED);
        assertThat(fixture.finding(FindingCode.DIVERGED).nodes())
                .containsExactlyInAnyOrder("n1", "n2", "n3");
        assertThat(Assessment.of(fixture.poll(1)).reasons()).hasSize(1);
        assertThat(Assessment.of(fixture.poll(1)).has(FindingCode.DIVERGED)).isTrue();
    }

    @Test
    void unknownAppliedDigestContradictsNothing() {
        assertThat(new FactsFixture()
                        .node("n3", status -> status.setAppliedDigest(2))
                        .codes())
                .isEmpty();
    }

    @Test
    void notesReplicaWithoutComparableDigest() {
        FactsFixture fixture = new FactsFixture().node("n3", status -> status.setDigestIndex(128));
        assertThat(fixture.codes()).containsExactly(FindingCode.NOT_COMPARED);
        assertThat(fixture.finding(FindingCode.NOT_COMPARED).nodes()).containsExactly("n3");
        assertThat(Assessment.isInDoubt(fixture.poll(0))).isTrue();
        assertThat(fixture.exit()).isZero();
    }

    @Test
    void busyNodesAreComparedAtTheNewestCheckpointThatTheyShare() {
        FactsFixture fixture = new FactsFixture()
                .node("n1", status -> checkpoints(status, 4096, 5120, 5632, 5888))
                .node("n2", status -> checkpoints(status, 4096, 5120, 5632))
                .node("n3", status -> checkpoints(status, 4096, 5120, 5376));
        assertThat(Assessment.isInDoubt(fixture.poll(0))).isFalse();
        assertThat(fixture.codes()).isEmpty();
        fixture.node("n3", status -> status.getCheckpointsBuilder(1).setDigest(0xbad));
        assertThat(fixture.finding(FindingCode.DIVERGED).evidence())
                .containsEntry("digestIndex", 5120L);
    }

    private static void checkpoints(Status.Builder status, long... indexes) {
        for (long index : indexes) {
            status.setDigestIndex(index).setStateDigest(-index);
            status.addCheckpointsBuilder().setIndex(index).setDigest(-index);
        }
    }

    @Test
    void clusterWithoutDigestsNeedsNoComparison() {
        FactsFixture fixture = new FactsFixture().all(status -> status.setDigestIndex(0));
        assertThat(fixture.codes()).isEmpty();
        assertThat(Assessment.isInDoubt(fixture.poll(0))).isFalse();
    }

    @Test
    void singleNodeNeedsNoComparison() {
        assertThat(Assessment.isInDoubt(new FactsFixture(1).poll(0))).isFalse();
    }
}
