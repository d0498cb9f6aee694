package io.raftctl.cluster.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeSettings;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.RecordedStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.Steps;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the problem descriptions and table cells that appear both in the dashboard and in
 * {@code raftctl status}.
 */
class FindingsTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Status.Builder n1 = cluster.node(1).status();
    private final Status.Builder n2 = cluster.node(2).status();
    private final Status.Builder n3 = cluster.node(3).status();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static ClusterView view(Status.Builder... nodes) {
        return ClusterView.of(
                Stream.of(nodes)
                        .map(node -> ProbeResult.answered(
                                node.getAddress(),
                                RecordedStatus.complete(node.build()),
                                new ClockOffset(0, 1)))
                        .toList(),
                ClusterView.LAG_BY_TIME);
    }

    @Test
    void doesNotAdviseStartingANodeThatStillAnswersTheLeader() {
        assertThat(Assessment.of(view(n1, n2)).causes().get(0).meaning())
                .startsWith("It still answers the leader.");
    }

    @Test
    void nodeStillAnswersTheLeaderBetweenTwoLongHeartbeats() {
        FakeSettings.timers(n1, 3000, 10_000);
        n1.getPeersBuilderList().forEach(peer -> peer.setLastContactMs(2900));
        assertThat(Assessment.of(view(n1, n2)).causes().get(0).meaning())
                .startsWith("It still answers the leader.");
    }

    @Test
    void dashboardMentionsALostDiskOnlyAfterAMinute() {
        ClusterView view = view(n1.clearPeers(), n2);
        assertThat(Steps.labelled(Assessment.of(view, true, node -> 3_000L)
                        .causes()
                        .get(0)
                        .steps()))
                .isNotEmpty()
                .noneMatch(line -> line.contains("replace"));
        assertThat(Steps.labelled(Assessment.of(view, true, node -> 60_000L)
                        .causes()
                        .get(0)
                        .steps()))
                .contains("and then: raftctl member replace n3 n3");
    }

    @Test
    void advisesReplacingADeadVoterWithALearnerOnlyIfItDoesNotStart() {
        FakeNode n4 = cluster.start("n4");
        n1.clearPeers().addLearners(n4.info());
        assertThat(Assessment.of(view(
                                n1,
                                n2,
                                n4.status()
                                        .setCluster(n1.getCluster())
                                        .setVersion(n1.getVersion())))
                        .findings())
                .flatExtracting(finding -> Steps.labelled(finding.steps()))
                .containsExactly(
                        "next: start raftd on that host, then: raftctl wait caught-up=n3",
                        "or let n4 take its place: raftctl member replace n3 n4",
                        "next: do not stop n1 or n2 until a third voter is up");
    }

    @Test
    void advisesTransferToAVoterWithEnoughDiskSpace() {
        ClusterView view = view(n1.setDiskFreeBytes(9 << 20), n2.setDiskFreeBytes(9 << 20), n3);
        assertThat(Steps.labelled(
                        Assessment.of(view, true, node -> null).causes().get(0).steps()))
                .endsWith(
                        "next: press T to transfer leadership to n3, then free space on 127.0.0.1");
    }

    @Test
    void warningsAndNotesOfRulesLeaveTheClusterHealthy() {
        Assessment assessment =
                Assessment.of(view(n1, n2.addNeedsRestart("heartbeat"), n3.setFileSystem("tmpfs")));
        assertThat(assessment.verdict()).isEqualTo(Verdict.HEALTHY);
        assertThat(assessment.summary()).isEmpty();
        assertThat(assessment.findings())
                .extracting(Finding::code)
                .contains(FindingCode.RESTART_PENDING, FindingCode.RISKY_FILE_SYSTEM);
        assertThat(assessment.warnings())
                .extracting(Cause::message)
                .containsExactly("n2 needs a restart to apply the changes to heartbeat");
    }

    @Test
    void leaderOfAnOlderTermHasNoRole() {
        ClusterView view = view(n1, n2, n3.setRole("leader").setLeader("n3").setTerm(6));
        NodeView old = view.nodes().get(2);
        assertThat(NodeStateText.of(view, old)).isEqualTo("old leader");
        assertThat(NodeStateText.role(view, old)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"connection refused, start the nodes", "no answer within 2 s, check the VPN"})
    void networkIsNotSuspectedIfEveryNodeRefusesTheConnection(String error, String advice) {
        List<ProbeResult> failed = List.of(
                ProbeResult.of(n1.getAddress(), Advice.of("connection refused")),
                ProbeResult.of(n2.getAddress(), Advice.of(error)));
        Cause cause = Assessment.of(ClusterView.of(failed, ClusterView.LAG_BY_TIME))
                .causes()
                .get(0);
        assertThat(cause.root().code()).isEqualTo(FindingCode.NO_ANSWER);
        assertThat(cause.steps().get(0).text()).startsWith(advice);
    }
}
