package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeSettings;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.text.Steps;
import org.junit.jupiter.api.Test;

/** Tests the checks that compare the nodes' settings, and those that go by their timers. */
class SettingChecksTest {
    private static FactsFixture tuned() {
        return new FactsFixture().all(status -> FakeSettings.timers(status, 3000, 10_000));
    }

    @Test
    void namesTheSettingItsValuesAndTheNodes() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> FakeSettings.share(
                        status,
                        "max-txn-ops",
                        status.getNode().equals("n2") ? "256" : "128",
                        Agreement.MUST));
        assertThat(fixture.codes()).containsExactly(FindingCode.SETTINGS_CONFLICT);
        assertThat(fixture.finding(FindingCode.SETTINGS_CONFLICT).message())
                .isEqualTo("--max-txn-ops must be the same on all nodes,"
                        + " but is 128 on n1 and n3, 256 on n2");
    }

    @Test
    void nodeWithDefaultTimersConflictsWithATunedCluster() {
        FactsFixture fixture = tuned().node("n3", status -> FakeSettings.timers(status, 100, 1000));
        Finding finding = fixture.finding(FindingCode.TIMERS_CONFLICT);
        assertThat(finding.message())
                .isEqualTo("n3 has an --election-timeout of 1s,"
                        + " too short for the --heartbeat of 3s on n1 and n2");
        assertThat(Steps.firstLine(finding.steps())).endsWith("n3 with --election-timeout 10s");
    }

    @Test
    void singleTunedNodeIsTheOneToChange() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> FakeSettings.timers(status, 100, 1000))
                .node("n3", status -> FakeSettings.timers(status, 3000, 10_000));
        assertThat(fixture.findings())
                .filteredOn(finding -> finding.code() == FindingCode.TIMERS_CONFLICT)
                .extracting(finding -> Steps.firstLine(finding.steps()))
                .hasSize(2)
                .containsOnly("next: restart n3 with --heartbeat 100ms");
    }

    @Test
    void heartbeatOfALearnerHarmsNobody() {
        FactsFixture fixture = new FactsFixture()
                .learner("n4")
                .all(status -> FakeSettings.timers(status, 100, 1000))
                .node("n4", status -> FakeSettings.timers(status, 3000, 10_000));
        assertThat(fixture.codes()).containsOnly(FindingCode.SETTINGS_DIFFER);
    }

    /** First all nodes get the longer timeout, and then the longer heartbeat. */
    @Test
    void rollingChangeOfTheTimersGivesOnlyNotes() {
        FactsFixture fixture =
                new FactsFixture().all(status -> FakeSettings.timers(status, 100, 1000));
        for (long heartbeatMs : new long[] {100, 3000}) {
            for (String id : new String[] {"n1", "n2", "n3"}) {
                fixture.node(id, status -> FakeSettings.timers(status, heartbeatMs, 10_000));
                assertThat(fixture.codes()).hasSize(id.equals("n3") ? 0 : 1);
                assertThat(fixture.codes()).isSubsetOf(FindingCode.SETTINGS_DIFFER);
            }
        }
    }

    @Test
    void contactBetweenTwoLongHeartbeatsIsNotLate() {
        assertThat(tuned().peer("n2", peer -> peer.setLastContactMs(2900)).codes())
                .isEmpty();
        assertThat(tuned().peer("n2", peer -> peer.setLastContactMs(5100)).codes())
                .containsExactly(FindingCode.LATE_CONTACT);
    }

    @Test
    void fsyncIsSlowOnlyIfItOutlastsTheHeartbeat() {
        assertThat(tuned().node("n2", status -> status.setForceP99Us(200_000)).codes())
                .isEmpty();
        assertThat(tuned().node("n2", status -> status.setForceP99Us(3_100_000)).codes())
                .containsExactly(FindingCode.SLOW_DISK);
    }
}
