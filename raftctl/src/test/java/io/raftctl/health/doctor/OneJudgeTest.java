package io.raftctl.health.doctor;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Past;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.Poll;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@code doctor} and the dashboard agree on what needs more than one status. */
class OneJudgeTest {
    /** The troubles that the first poll must leave in doubt, or doctor would overlook them. */
    static Stream<Arguments> lastingTroubles() {
        return Stream.of(
                arguments(FindingCode.TWO_LEADERS, cluster().node("n3", n3 -> n3.setLeader("n2"))),
                arguments(
                        FindingCode.DIVERGED,
                        cluster()
                                .at(0, "n3", n3 -> n3.setDigestIndex(128))
                                .at(1, "n3", n3 -> n3.setStateDigest(0xbad))),
                arguments(FindingCode.OTHER_TERM, cluster().node("n3", n3 -> n3.setTerm(5))),
                arguments(
                        FindingCode.KNOWS_NO_LEADER, cluster().node("n3", n3 -> n3.clearLeader())),
                arguments(
                        FindingCode.TERM_RISES,
                        cluster()
                                .all(node -> node.clearLeader().setRole("candidate"))
                                .at(1, "n3", n3 -> n3.setTerm(8))),
                arguments(
                        FindingCode.OTHER_CONFIGURATION,
                        cluster().node("n2", n2 -> n2.setConfigIndex(9))),
                arguments(FindingCode.STAYS_JOINT, cluster().all(node -> node.setJoint(true))),
                arguments(
                        FindingCode.LATE_CONTACT,
                        cluster().peer("n2", n2 -> n2.setLastContactMs(700))),
                arguments(
                        FindingCode.TRANSFER_STALLED,
                        cluster()
                                .peer(
                                        "n3",
                                        n3 -> n3.setMatchIndex(0)
                                                .getTransferBuilder()
                                                .setTotalBytes(9))),
                arguments(
                        FindingCode.SLOW_APPLY,
                        cluster().node("n2", n2 -> n2.setAppliedIndex(299))),
                arguments(
                        FindingCode.NO_CONNECTION,
                        cluster().node("n2", n2 -> n2.addProblems("n3: connection refused"))),
                arguments(FindingCode.CLOCK_OFFSET, cluster().clock("n3", 900, 1)));
    }

    static Stream<Arguments> recordedTroubles() {
        return Stream.of(
                arguments(FindingCode.STORAGE_FAULT, withDiskFault()),
                arguments(
                        FindingCode.JOURNAL_FLAWED, cluster().flaws("n3", "9 bytes are damaged")));
    }

    private static FactsFixture cluster() {
        return new FactsFixture();
    }

    private static FactsFixture withDiskFault() {
        return cluster().event("n2", 60_000, 7, "storage_fault", Map.of("kind", "failed"));
    }

    private static Assessment judged(DashboardState state) {
        return Assessment.of(requireNonNull(state.polled()), true, _ -> null);
    }

    private static List<List<FindingCode>> codes(List<Cause> causes) {
        return causes.stream()
                .filter(cause -> cause.severity() != Severity.NOTE)
                .map(cause -> cause.findings().stream().map(Finding::code).toList())
                .toList();
    }

    @ParameterizedTest
    @MethodSource({"lastingTroubles", "recordedTroubles"})
    void dashboardFindsWhatDoctorFinds(FindingCode code, FactsFixture cluster) {
        assertThat(cluster.codes()).contains(code);
        Assessment dashboard = judged(cluster.dashboard());
        assertThat(codes(dashboard.problems()))
                .isEqualTo(codes(cluster.diagnosis().causes()));
        assertThat(dashboard.verdict()).isEqualTo(cluster.verdict());
    }

    @ParameterizedTest
    @MethodSource("lastingTroubles")
    void firstPollLeavesItInDoubt(FindingCode code, FactsFixture cluster) {
        assertThat(Assessment.isInDoubt(cluster.poll(0))).as(code.name()).isTrue();
    }

    @Test
    void clockIsInDoubtIfOnlyASlowAnswerExcusesIt() {
        assertThat(Assessment.isInDoubt(cluster().clock("n3", 600, 200).poll(0)))
                .isTrue();
        assertThat(Assessment.isInDoubt(cluster().clock("n3", 400, 200).poll(0)))
                .isFalse();
    }

    @Test
    void frequentPollsAreComparedWithOneFromASecondAgo() {
        FactsFixture cluster = cluster().node("n2", n2 -> n2.setAppliedIndex(299));
        ClusterView view = cluster.poll(0);
        for (int polls = 1; polls < 20; polls++) {
            view = cluster.poll(0).after(view, 300);
            assertThat(Assessment.of(view).problems()).hasSize(polls < 4 ? 0 : 1);
        }
        assertThat(view.past().polls())
                .extracting(Past.Earlier::ageMs)
                .containsExactly(1200L, 900L, 600L, 300L);
    }

    @Test
    void dashboardDoesNotTakeAnOldStatusForALackOfProgress() {
        FactsFixture cluster = cluster().node("n2", n2 -> n2.setAppliedIndex(299));
        Poll late = cluster.forDashboard(1, List.of())
                .with(Map.of(), Map.of(FactsFixture.member("n2").getAddress(), 1000L));
        Assessment dashboard = judged(
                DashboardState.EMPTY.with(cluster.forDashboard(0, List.of())).with(late));
        assertThat(dashboard.verdict()).isEqualTo(Verdict.HEALTHY);
        assertThat(dashboard.problems()).isEmpty();
    }

    @Test
    void dashboardForgetsTheFaultsOfADiskThatIsGone() {
        FactsFixture cluster = withDiskFault();
        NodeEvent start = new NodeEvent(FactsFixture.NOW_MS, "n2", 1, "started", 0, Map.of());
        DashboardState state = cluster.dashboard().with(cluster.forDashboard(1, List.of(start)));
        assertThat(judged(state).problems()).isEmpty();
    }
}
