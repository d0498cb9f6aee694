package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import org.junit.jupiter.api.Test;

/** Tests how {@code raftctl doctor} reports a node whose log contradicts the leader's. */
class DivergenceCheckTest {
    @Test
    void suggestsReplacingDivergedNode() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.addAlarms("DIVERGED"));
        assertThat(fixture.codes()).containsExactly(FindingCode.DIVERGED, FindingCode.NO_SPARE);
        Finding finding = fixture.finding(FindingCode.DIVERGED);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.next()).hasToString("raftctl member replace n3 n3");
        assertThat(Assessment.of(fixture.view()).has(FindingCode.DIVERGED)).isTrue();
        assertThat(fixture.exit()).isEqualTo(9);
    }

    @Test
    void otherAlarmsAreNotDivergence() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.addAlarms("NO_SPACE"));
        assertThat(fixture.codes()).doesNotContain(FindingCode.DIVERGED);
    }
}
