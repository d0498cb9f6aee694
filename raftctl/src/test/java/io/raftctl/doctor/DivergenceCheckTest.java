package io.raftctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DivergenceCheckTest {
    @Test
    void aNodeThatContradictsItsLeaderIsNamedWithTheWayOut() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.addAlarms("DIVERGED"));
        assertThat(fixture.codes()).containsExactly(FindingCode.DIVERGED);
        Finding finding = fixture.finding(FindingCode.DIVERGED);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).isEqualTo("member replace n3 n3");
        assertThat(fixture.view().isDiverged()).isTrue();
        assertThat(DiagnosisVerdict.of(fixture.findings()).exit()).isEqualTo(9);
    }

    @Test
    void anotherAlarmSaysNothingOfTheHistory() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.addAlarms("NO_SPACE"));
        assertThat(fixture.codes()).doesNotContain(FindingCode.DIVERGED);
    }
}
