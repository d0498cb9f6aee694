package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's views Elections, Events and Log. */
class HistoryViewsTest {
    private final PollFixture cluster = new PollFixture(3).elect().logs();

    private TestScreen screen(int columns, int rows) {
        return new TestScreen(TestScreen.plain(), new FakeActionRunner(), columns, rows)
                .on(cluster.poll());
    }

    @Test
    void electionsShowStepsOfSelectedChange() {
        cluster.event("n2", "vote", 3, "candidate", "n1", "voter", "n2", "reason", "log_behind");
        TestScreen screen = screen(80, 24).type("2");
        assertThat(screen.text())
                .containsSubsequence(
                        "  TIME UTC        TERM  LEADER  WHY" + " ".repeat(32) + "NO LEADER FOR",
                        "3  n1      n2 stopped answering",
                        "1.4 s\n",
                        "Term 3, step by step",
                        "n1  times out: n2 silent for 1.4 s",
                        "n1  asks for votes; its log ends at index 119, term 2",
                        "n1  wins with the votes of n1 and n3",
                        "n3  follows n1",
                        "Refused votes\n  n2: its log was newer")
                .containsOnlyOnce("votes for n1");
        assertThat(screen.type("k").text())
                .contains("Term 2, step by step", "Refused votes\n  None");
    }

    @Test
    void overviewOmitsAuditedLogReads() {
        cluster.event("n1", "access", 3, "action", "member remove n4", "count", 1L)
                .event("n1", "access", 3, "action", "log read", "count", 1L);
        assertThat(screen(120, 40).text()).contains("member remove n4").doesNotContain("log read");
    }

    @Test
    void electionsListLostQuorum() {
        cluster.event("n1", "quorum_lost", 3, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 3, "reason", "quorum_lost");
        assertThat(screen(80, 24).type("2").text())
                .contains(
                        "3  none    n2 and n3 were silent: no quorum",
                        "n1  steps down: it lost its quorum");
    }

    @Test
    void smallPaneKeepsEssentialColumns() {
        TestScreen screen = screen(60, 15);
        assertThat(screen.type("2").text()).contains("n2 stopped answering", "step by step");
        assertThat(screen.type("4").text()).contains("put key-122", "not there yet", "? not read");
        assertThat(screen.type("5").text()).contains("leader_changed", "n1 leads");
    }

    @Test
    void eventsShowVoteFromBothSides() {
        assertThat(screen(80, 24).type("5").text())
                .contains(
                        "  TIME UTC        NODE  TYPE                DETAIL",
                        "n3    vote                for n1",
                        "n1    vote                from n3");
    }

    @Test
    void logShowsNoOldValuesOfUnreachableNode() {
        TestScreen screen = screen(80, 24).type("4");
        assertThat(screen.text())
                .contains(
                        "Committed up to index 120; newest last, following",
                        "    INDEX  TERM  TYPE       SIZE   n1  n2  n3   WHAT",
                        "✓   ·   ·    put key-120");
        screen.on(cluster.silence("n3", "connection refused").pass(1000).poll());
        assertThat(screen.text()).contains("✓   ·   ?    put key-120");
    }

    @Test
    void logNamesDifferencesInWords() {
        cluster.fork("n2", 119, 2);
        assertThat(screen(80, 24).type("4").text())
                .contains("≠   ·    DIVERGED: put key-119", "conflict: put key-120");
    }
}
