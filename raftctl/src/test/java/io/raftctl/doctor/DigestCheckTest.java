package io.raftctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DigestCheckTest {
    @Test
    void replicasThatDifferAtOneIndexHaveDiverged() {
        FactsFixture patient =
                new FactsFixture().node("n3", status -> status.setStateDigest(0xbad));
        Finding finding = patient.finding(FindingCode.DIVERGED);
        assertThat(finding.nodes()).containsExactly("n1", "n2", "n3");
        assertThat(finding.next()).isEqualTo("log compare n1 n2 n3");
        assertThat(finding.evidence())
                .containsEntry("digestIndex", 256L)
                .containsEntry(
                        "stateDigests",
                        List.of(
                                "n1 000000000000feed",
                                "n2 000000000000feed",
                                "n3 0000000000000bad"));
        assertThat(patient.view().isDiverged()).isTrue();
        assertThat(DiagnosisVerdict.of(patient.findings()).exit()).isEqualTo(9);
    }

    /** Health sees one look, in which the two stand at different indexes. */
    @Test
    void whatOneToldEarlierIsComparedWithWhatAnotherTellsLater() {
        FactsFixture patient = new FactsFixture(2)
                .at(1, "n1", status -> status.setDigestIndex(512).setStateDigest(2))
                .at(0, "n2", status -> status.setDigestIndex(0))
                .at(1, "n2", status -> status.setStateDigest(0xbad));
        assertThat(patient.view().isDiverged()).isFalse();
        assertThat(patient.codes()).containsExactly(FindingCode.DIVERGED, FindingCode.EVEN_VOTERS);
        patient.at(1, "n2", status -> status.setStateDigest(0xfeed));
        assertThat(patient.codes()).containsExactly(FindingCode.EVEN_VOTERS);
    }

    @Test
    void whoIsAtNoIndexOfAnotherCannotBeCompared() {
        FactsFixture patient = new FactsFixture().node("n3", status -> status.setDigestIndex(128));
        assertThat(patient.codes()).containsExactly(FindingCode.NOT_COMPARED);
        assertThat(patient.finding(FindingCode.NOT_COMPARED).nodes()).containsExactly("n3");
        assertThat(DigestCheck.isComplete(patient.examination().looks())).isFalse();
        assertThat(DiagnosisVerdict.of(patient.findings()).exit()).isZero();
    }

    @Test
    void aYoungClusterHasNothingToCompare() {
        FactsFixture patient = new FactsFixture().all(status -> status.setDigestIndex(0));
        assertThat(patient.codes()).isEmpty();
        assertThat(DigestCheck.isComplete(patient.examination().looks())).isTrue();
    }

    @Test
    void oneNodeHasNobodyToCompareWith() {
        assertThat(DigestCheck.isComplete(new FactsFixture(1).examination().looks()))
                .isTrue();
    }
}
