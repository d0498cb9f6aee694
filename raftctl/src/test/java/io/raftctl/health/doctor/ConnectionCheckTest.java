package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about missing connections between members. */
class ConnectionCheckTest {
    @Test
    void distinguishesOneWayFromTwoWayFailure() {
        FactsFixture fixture = new FactsFixture()
                .node("n2", status -> status.addProblems("n3: no answer to the call"));
        Finding finding = fixture.finding(FindingCode.NO_CONNECTION);
        assertThat(finding.nodes()).containsExactly("n2", "n3");
        assertThat(finding.message()).isEqualTo("n2 cannot connect to n3: no answer to the call");
        assertThat(Steps.labelled(finding.steps())).startsWith("The opposite direction works.");
        assertThat(finding.evidence())
                .containsEntry("from", "n2")
                .containsEntry("to", "n3")
                .containsEntry("cause", "no answer to the call")
                .containsEntry("oneWay", true);
        fixture.node("n3", status -> status.addProblems("n2: connection refused"));
        assertThat(fixture.finding(FindingCode.NO_CONNECTION).message())
                .isEqualTo("n2 cannot connect to n3: no answer to the call");
        assertThat(Steps.labelled(fixture.finding(FindingCode.NO_CONNECTION).steps()))
                .startsWith("The opposite direction fails too.");
        assertThat(fixture.finding(FindingCode.NO_CONNECTION).evidence())
                .containsEntry("oneWay", false);
        fixture.node("n2", Status.Builder::clearProblems);
        assertThat(fixture.finding(FindingCode.NO_CONNECTION).nodes()).containsExactly("n3", "n2");
    }

    @Test
    void reportsUnreachableNodeOnlyOnce() {
        FactsFixture fixture = new FactsFixture()
                .silent("n3")
                .node("n1", status -> status.addProblems("n3: connection refused"))
                .node("n2", status -> status.addProblems("n3: connection refused"));
        assertThat(fixture.codes()).containsExactly(FindingCode.UNREACHABLE, FindingCode.NO_SPARE);
        assertThat(fixture.finding(FindingCode.UNREACHABLE).evidence())
                .containsEntry("unreachableFrom", List.of("n1", "n2"));
    }
}
