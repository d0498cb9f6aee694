package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what raftctl says about zones. A layout has a letter for each voter, or "-" for none. */
class ZoneCheckTest {
    private static FactsFixture layout(String zones) {
        FactsFixture fixture = new FactsFixture(zones.length());
        for (int i = 0; i < zones.length(); i++) {
            String zone = zones.substring(i, i + 1).replace("-", "");
            fixture.node("n" + (i + 1), status -> status.setZone(zone));
        }
        return fixture;
    }

    private static List<String> advice(FactsFixture fixture) {
        return Steps.labelled(fixture.finding(FindingCode.ZONE_HOLDS_QUORUM).steps());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aab    | 1 | move a voter to a new zone: raftctl member replace n2 NEW HOST:PORT
            aaa    | 2 | move a voter to a new zone: raftctl member replace n2 NEW HOST:PORT
            aabb   | 1 | add a voter in a new zone: raftctl member add ID HOST:PORT
            aabc   | 1 | add a voter in zone b, zone c or a new zone: raftctl member add
            aaab   | 2 | add a voter in zone b or a new zone: raftctl member add
            abbbc  | 1 | move a voter to zone a, zone c or a new zone: raftctl member replace n2
            """)
    void proposesTheNextChange(String zones, int lines, String step) {
        assertThat(advice(layout(zones))).hasSize(lines).first().asString().contains(step);
        assertThat(layout(zones).exit()).isZero();
    }

    @Test
    void prefersALearnerThatHelps() {
        FactsFixture odd = layout("aab").learner("n4");
        assertThat(advice(odd).get(0)).endsWith("NEW HOST:PORT");
        odd.node("n4", status -> status.setZone("c"));
        assertThat(advice(odd).get(0)).endsWith("member replace n2 n4");

        FactsFixture even = layout("aabb").learner("n5").node("n5", status -> status.setZone("c"));
        assertThat(advice(even).get(0)).endsWith("member promote n5");
    }

    @Test
    void proposesNoChangeWhileAVoterIsDown() {
        FactsFixture fixture =
                layout("aab").learner("n4").node("n4", s -> s.setZone("b")).silent("n3");
        assertThat(advice(fixture)).singleElement().asString().contains("voters that are down");
    }

    @Test
    void leavesAVoterThatIsDownToOtherChecks() {
        FactsFixture fixture = layout("aabbc");
        assertThat(fixture.codes()).isEmpty();
        assertThat(fixture.silent("n5").codes()).containsExactly(FindingCode.UNREACHABLE);
        assertThat(ZoneReport.of(fixture.view()).summary())
                .isEqualTo("cannot lose a or b; the zone of n5 is unknown");
    }

    @Test
    void voterWithoutAZoneMayBeInAny() {
        FactsFixture fixture = layout("aabc-");
        assertThat(fixture.codes()).containsExactly(FindingCode.ZONE_UNSET);
        assertThat(ZoneReport.of(fixture.view()).summary())
                .isEqualTo("may not survive the loss of a; can lose any one of b and c;"
                        + " the zone of n5 is unknown");
    }

    @Test
    void changeOfMembersNeedsBothMajorities() {
        FactsFixture fixture = layout("aabbc").all(status -> {
            status.setJoint(true);
            status.getVotersList().forEach(voter -> status.addNewVoters(voter.getDisk()));
            status.addAllOldVoters(status.getNewVotersList().subList(0, 4));
        });
        assertThat(ZoneReport.of(fixture.view()).summary())
                .isEqualTo("cannot lose a or b; can lose c");
    }
}
