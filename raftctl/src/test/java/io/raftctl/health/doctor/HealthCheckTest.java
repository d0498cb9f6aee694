package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.Raftctl;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cluster.diagnosis.Answer;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Steps;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code raftctl doctor} turns the problems reported by {@code raftctl health} into
 * findings.
 */
class HealthCheckTest {
    @Test
    void healthyClusterHasNoFindings() {
        assertThat(Assessment.of(new FactsFixture().view()).reasons()).isEmpty();
        assertThat(new FactsFixture().findings()).isEmpty();
    }

    @Test
    void failedReadMakesTheClusterUnavailable() {
        FactsFixture fixture = new FactsFixture().failedRead("it is so");
        assertThat(fixture.finding(FindingCode.NOT_SERVING).message())
                .isEqualTo("linearizable reads fail: it is so");
        assertThat(fixture.verdict()).isEqualTo(Verdict.UNAVAILABLE);
        assertThat(fixture.exit()).isEqualTo(5);
    }

    @Test
    void unreachableFindingListsDisconnectedPeers() {
        FactsFixture fixture = new FactsFixture().silent("n3").node("n2", status -> {
            status.addProblems("n3: connection refused");
        });
        Finding finding = fixture.finding(FindingCode.UNREACHABLE);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.message())
                .isEqualTo("n3 (127.0.0.1:7003) is unreachable: connection refused");
        assertThat(finding.evidence())
                .containsEntry("address", "127.0.0.1:7003")
                .containsEntry("voter", true)
                .containsEntry("unreachableFrom", List.of("n2"));
        assertThat(new SuggestedCommands(new Raftctl(), null, List.of())
                        .address(finding.next())
                        .toString())
                .isEqualTo("raftctl wait caught-up=n3 --timeout 10m");
        assertThat(fixture.codes()).containsExactly(FindingCode.UNREACHABLE, FindingCode.NO_SPARE);
    }

    @Test
    void noQuorumFindingListsMissingVoters() {
        Finding finding =
                new FactsFixture().silent("n2").silent("n3").finding(FindingCode.NO_QUORUM);
        assertThat(finding.evidence())
                .containsEntry("voters", 3L)
                .containsEntry("needed", 2L)
                .containsEntry("reachable", 1L)
                .containsEntry("missing", List.of("n2", "n3"));
    }

    @Test
    void suggestsLocalHealthForCutOffMember() {
        FactsFixture fixture = new FactsFixture()
                .peer("n2", peer -> peer.setRecentlyActive(false).setLastContactMs(4000));
        Finding finding = fixture.finding(FindingCode.CUT_OFF);
        assertThat(finding.evidence()).containsEntry("lastContactMs", 4000L);
        assertThat(new SuggestedCommands(new Raftctl(), "x:1", List.of())
                        .address(finding.next())
                        .toString())
                .isEqualTo("raftctl -e 127.0.0.1:7002 health --local");
        assertThat(fixture.codes()).containsExactly(FindingCode.CUT_OFF, FindingCode.NO_SPARE);
    }

    @Test
    void laggingFindingIncludesLag() {
        FactsFixture fixture = new FactsFixture()
                .maxLag(10)
                .peer(0, "n3", peer -> peer.setMatchIndex(100))
                .peer(1, "n3", peer -> peer.setMatchIndex(289));
        assertThat(fixture.finding(FindingCode.LAGGING).evidence())
                .containsEntry("lagEntries", 11L)
                .containsEntry("matchIndex", 289L)
                .containsEntry("maxLagEntries", 10L);
        assertThat(fixture.maxLag(11).codes()).isEmpty();
    }

    @Test
    void alarmFindingIncludesFreeDiskSpace() {
        FactsFixture fixture =
                new FactsFixture().node("n2", status -> status.addAlarms("NO_SPACE"));
        Finding finding = fixture.finding(FindingCode.ALARM);
        assertThat(finding.code().severity()).isEqualTo(Severity.ERROR);
        assertThat(finding.evidence())
                .containsEntry("alarms", List.of("NO_SPACE"))
                .containsEntry("diskFreeBytes", 1L << 40);
    }

    @Test
    void reportsRebuildingMember() {
        FactsFixture fixture =
                new FactsFixture().node("n2", status -> status.setState("rebuilding"));
        assertThat(fixture.codes()).containsExactly(FindingCode.REBUILDING, FindingCode.NO_SPARE);
    }

    /**
     * n3 is down, so an election needs the vote of n2. But n2 is rebuilding its log, and cannot
     * vote until it has received that log from a leader.
     */
    @Test
    void suggestsRecoveryWhenRebuildBlocksElection() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.clearLeader().clearPeers().setRole("precandidate"))
                .node("n2", status -> status.setState("rebuilding"))
                .silent("n3");
        Finding finding = fixture.finding(FindingCode.NO_LEADER);
        assertThat(finding.message())
                .isEqualTo("no leader can be elected: 1 of 3 voters can vote, 2 needed");
        assertThat(String.join(" ", Steps.labelled(finding.steps())))
                .contains(
                        "n2 cannot vote",
                        "start raftd on n3",
                        "'recover survey', 'recover plan' and 'recover apply'");
        assertThat(finding.next()).hasToString("raftctl recover survey --help");
    }

    @Test
    void suggestsReplacingMemberThatLostItsDisk() {
        FactsFixture fixture =
                new FactsFixture().silent("n3").nonMember("wiped", NonMemberCheckTest.wiped("n3"));
        assertThat(fixture.finding(FindingCode.UNREACHABLE).next())
                .hasToString("raftctl member replace n3 n3");
    }

    @Test
    void unformedClusterIsUnavailable() {
        FactsFixture fixture = new FactsFixture()
                .all(status -> status.clear()
                        .setNode("n1")
                        .setDisk(FactsFixture.disk("n1", 1))
                        .setAddress("127.0.0.1:7001")
                        .setState("forming")
                        .setHint("still to be heard: n2"));
        assertThat(fixture.codes()).containsExactly(FindingCode.NOT_FORMED, FindingCode.FORMING);
        assertThat(fixture.verdict()).isEqualTo(Verdict.UNAVAILABLE);
        assertThat(Steps.labelled(fixture.finding(FindingCode.FORMING).steps()))
                .contains("n1 reports: still to be heard: n2");
    }

    @Test
    void usesAnswersOfLastPoll() {
        FactsFixture fixture = new FactsFixture().at(0, "n2", Status.Builder::clearLeader);
        assertThat(Answer.members(fixture.view()))
                .extracting(Answer::name)
                .containsExactly("n1", "n2", "n3");
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void repairsThatLackTheHistoryCallForACompaction() {
        FactsFixture cluster = new FactsFixture();
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.node(
                    id,
                    status -> status.addAlarms("FILES_LOST")
                            .setRepairStuck(true)
                            .setRepairNeedsCompaction(true)
                            .getCoordinationBuilder()
                            .setRevision(77));
        }
        assertThat(Assessment.of(cluster.poll(1)).findings())
                .filteredOn(problem -> problem.code().severity() == Severity.ERROR)
                .hasSize(3)
                .allSatisfy(problem -> assertThat(Steps.firstCommand(problem.steps()))
                        .containsExactly("kv", "compact", "77"));
    }

    @Test
    void stuckRepairsCallForABackupFirstAndARestoreLast() {
        FactsFixture cluster = new FactsFixture();
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.node(id, status -> status.addAlarms("FILES_LOST").setRepairStuck(true));
        }
        ClusterView view = cluster.poll(1);
        assertThat(Assessment.of(view).causes().stream()
                        .flatMap(problem -> Steps.labelled(problem.steps()).stream())
                        .toList()
                        .toString())
                .containsSubsequence(
                        "snapshot save",
                        "fix the cause",
                        "only if you cannot fix it: stop all nodes",
                        "snapshot restore")
                .doesNotContain("free disk space");
    }
}
