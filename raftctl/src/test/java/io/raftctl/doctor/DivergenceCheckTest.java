package io.raftctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DivergenceCheckTest {
    @Test
    void aNodeThatContradictsItsLeaderIsNamedWithTheWayOut() {
        FactsFixture patient =
                new FactsFixture().node("n3", status -> status.addAlarms("DIVERGED"));
        assertThat(patient.codes()).containsExactly(FindingCode.DIVERGED);
        Finding finding = patient.finding(FindingCode.DIVERGED);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).isEqualTo("member replace n3 n3");
        assertThat(patient.view().isDiverged()).isTrue();
        assertThat(DiagnosisVerdict.of(patient.findings()).exit()).isEqualTo(9);
    }

    @Test
    void anotherAlarmSaysNothingOfTheHistory() {
        FactsFixture patient =
                new FactsFixture().node("n3", status -> status.addAlarms("NO_SPACE"));
        assertThat(patient.codes()).doesNotContain(FindingCode.DIVERGED);
    }
}
