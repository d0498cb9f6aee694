package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about disagreement on the leader or the term. */
class LeadershipCheckTest {
    @Test
    void twoLeadersInOneTermCountAsDivergence() {
        FactsFixture fixture = new FactsFixture()
                .at(1, "n3", status -> status.setRole("leader").setLeader("n3"));
        Finding finding = fixture.finding(FindingCode.TWO_LEADERS);
        assertThat(finding.nodes()).containsExactly("n1", "n3");
        assertThat(finding.evidence()).containsEntry("term", 7L);
        assertThat(fixture.verdict()).isEqualTo(Verdict.DIVERGED);
        assertThat(fixture.exit()).isEqualTo(9);
    }

    @Test
    void detectsSecondLeaderNamedInEarlierPoll() {
        FactsFixture fixture = new FactsFixture().at(0, "n2", status -> status.setLeader("n3"));
        assertThat(fixture.finding(FindingCode.TWO_LEADERS).nodes()).containsExactly("n1", "n3");
    }

    @Test
    void reportsLeaderOfOlderTerm() {
        FactsFixture fixture = new FactsFixture()
                .node("n1", status -> status.setTerm(6))
                .node("n2", status -> status.setRole("leader").setLeader("n2"))
                .node("n3", status -> status.setLeader("n2"));
        Finding finding = fixture.finding(FindingCode.OLD_LEADER);
        assertThat(finding.nodes()).containsExactly("n1");
        assertThat(finding.message())
                .contains("n1 still claims to be the leader of term 6, but n2 leads term 7");
        assertThat(finding.evidence()).containsEntry("term", 6L).containsEntry("leaderTerm", 7L);
        assertThat(fixture.codes()).doesNotContain(FindingCode.TWO_LEADERS, FindingCode.OTHER_TERM);
    }

    @Test
    void reportsFollowerInDifferentTerm() {
        FactsFixture fixture =
                new FactsFixture().node("n3", status -> status.setTerm(5).setLeader("n2"));
        Finding finding = fixture.finding(FindingCode.OTHER_TERM);
        assertThat(finding.nodes()).containsExactly("n3");
        assertThat(finding.evidence())
                .containsEntry("follows", "n2")
                .containsEntry("term", 5L)
                .containsEntry("leaderTerm", 7L);
        assertThat(fixture.codes()).containsExactly(FindingCode.OTHER_TERM);
    }

    @Test
    void reportsMemberThatKnowsNoLeader() {
        FactsFixture fixture = new FactsFixture()
                .at(1, "n3", status -> status.clearLeader().setRole("precandidate"));
        assertThat(fixture.codes()).containsExactly(FindingCode.KNOWS_NO_LEADER);
        assertThat(fixture.finding(FindingCode.KNOWS_NO_LEADER).evidence())
                .containsEntry("role", "precandidate");
    }

    @Test
    void oneMoreTermIsNoTroubleIfThereWasAlwaysALeader() {
        FactsFixture fixture = new FactsFixture().all(status -> status.setTerm(6));
        List<String> ids = List.of("n1", "n2", "n3");
        ids.forEach(id -> fixture.at(1, id, status -> status.setTerm(7)));
        assertThat(fixture.codes()).isEmpty();
        ids.forEach(id -> fixture.at(0, id, status -> status.clearLeader().setRole("follower")));
        assertThat(fixture.codes()).containsExactly(FindingCode.TERM_RISES);
    }

    @Test
    void reportsRisingTerm() {
        FactsFixture fixture = new FactsFixture();
        for (String id : List.of("n1", "n2", "n3")) {
            fixture.at(0, id, status -> status.setTerm(5));
        }
        assertThat(fixture.codes()).containsExactly(FindingCode.TERM_RISES);
        assertThat(fixture.finding(FindingCode.TERM_RISES).message())
                .isEqualTo("the term rose from 5 to 7 in 1 s: elections are in progress");
    }
}
