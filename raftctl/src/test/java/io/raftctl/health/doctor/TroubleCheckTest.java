package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Incident;
import io.raftd.protocol.wire.Incident.Kind;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the warnings about trouble that comes and goes, and about changes left half done. */
class TroubleCheckTest {
    private static final long MINUTE_MS = 60_000;

    private final FactsFixture fixture =
            new FactsFixture().all(status -> status.setUptimeMs(60 * MINUTE_MS));

    /** Lets {@code by} report an incident of 3 s for each of the last minutes. */
    private void report(String by, Kind kind, String node, int times) {
        fixture.node(by, status -> {
            for (int i = times; i > 0; i--) {
                status.addIncidents(Incident.newBuilder()
                        .setKind(kind)
                        .setNode(node)
                        .setAgeMs(i * MINUTE_MS)
                        .setDurationMs(3000));
            }
        });
    }

    @Test
    void failoversAreWarningsThatNameTheirCauseAndLeaveTheHealthAlone() {
        report("n1", Kind.FAILOVER, "n2", 4);
        report("n2", Kind.PAUSE, "n2", 3);
        Finding finding = fixture.finding(FindingCode.UNSTABLE_LEADERSHIP);
        assertThat(finding.evidence())
                .containsEntry("changes", 4L)
                .containsEntry("leaders", List.of("n1", "n1", "n1", "n1"));
        assertThat(Steps.labelled(finding.steps()))
                .contains("n2 fell silent, n2 was paused (3 times).");
        assertThat(fixture.finding(FindingCode.REPEATED_PAUSES).message())
                .startsWith("n2 was paused (for up to 3");
        Assessment assessment = Assessment.of(fixture.poll(1));
        assertThat(assessment.verdict()).isEqualTo(Verdict.HEALTHY);
        assertThat(assessment.causes()).isEmpty();
        assertThat(assessment.warnings()).hasSize(2);
    }

    @Test
    void aLeaderThatSucceedsItselfIsNotSaidToFallSilent() {
        report("n1", Kind.FAILOVER, "n1", 4);
        assertThat(Steps.labelled(
                        fixture.finding(FindingCode.UNSTABLE_LEADERSHIP).steps()))
                .contains("n1 had to be re-elected (4 times).");
    }

    @Test
    void fewIncidentsAreNoTrouble() {
        report("n1", Kind.FAILOVER, "n2", 3);
        report("n2", Kind.CRASH, "n2", 2);
        report("n2", Kind.PAUSE, "n2", 1);
        report("n1", Kind.SILENCE, "n3", 2);
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void cleanRestartsAreNoTrouble() {
        report("n2", Kind.STOP, "n2", 5);
        report("n1", Kind.FAILOVER, "n2", 5);
        report("n1", Kind.SILENCE, "n2", 5);
        fixture.node("n2", status -> status.setUptimeMs(MINUTE_MS));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void namesTheNodeThatKeepsCrashingAndTheOneThatKeepsLosingContact() {
        report("n2", Kind.CRASH, "n2", 3);
        report("n1", Kind.SILENCE, "n3", 3);
        assertThat(fixture.finding(FindingCode.REPEATED_CRASHES).nodes()).containsExactly("n2");
        assertThat(fixture.finding(FindingCode.UNSTEADY_CONTACT).nodes()).containsExactly("n3");
    }

    @Test
    void pausesAreNotBlamedOnTheLink() {
        report("n3", Kind.PAUSE, "n3", 3);
        report("n1", Kind.SILENCE, "n3", 3);
        assertThat(fixture.codes()).containsExactly(FindingCode.REPEATED_PAUSES);
    }

    @Test
    void namesTheSettingsThatNeedARestart() {
        fixture.node("n2", status -> status.addNeedsRestart("heartbeat"));
        assertThat(fixture.finding(FindingCode.RESTART_PENDING).message())
                .isEqualTo("n2 needs a restart to apply the changes to heartbeat");
    }

    @Test
    void findsTheCertificateThatLacksItsAddress() {
        fixture.all(status -> status.getTlsBuilder()
                .addHosts(Endpoint.parse(status.getAddress()).host()));
        fixture.node("n2", status -> status.getTlsBuilder().setHosts(0, "192.0.2.9"));
        assertThat(fixture.finding(FindingCode.CERTIFICATE_LACKS_ADDRESS).nodes())
                .containsExactly("n2");
    }
}
