package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.EntryValues;
import io.raftctl.log.RecentEntries;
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
                        "3  n1      n2 stopped answering",
                        "1.4 s │",
                        "Term 3, step by step",
                        "n1  times out: n2 silent for 1.4 s",
                        "n1  asks for votes; its log ends at index 119, term 2",
                        "n1  wins with the votes of n1 and n3",
                        "Enter shows all")
                .containsOnlyOnce("votes for n1");
        assertThat(screen.press(KeyType.Enter).text())
                .contains("n3  follows n1", "n2 refused: its log was newer");
        assertThat(screen.press(KeyType.Escape).type("k").text()).contains("Term 2, step by step");
    }

    @Test
    void slowWritesCannotPushOutAnElection() {
        for (int i = 0; i < 2 * DashboardState.EVENTS; i++) {
            cluster.event(
                    "n1",
                    "slow_write",
                    3,
                    "step",
                    "fsync",
                    "stepNode",
                    "n" + i % 3,
                    "totalUs",
                    180_000);
        }
        TestScreen screen = screen(80, 24);
        assertThat(screen.text())
                .contains("won term 3: n2 stopped answering")
                .containsOnlyOnce("slow writes");
        assertThat(screen.type("5").text()).contains("won term 3", "667 slow writes");
    }

    @Test
    void viewThatTheCertificateMayNotSeeSaysSo() {
        Poll denied = new PollFixture(3)
                .poll()
                .poll()
                .withLogDenial("log read needs admin")
                .with(LockSurvey.failed("a txn needs reader"));
        TestScreen screen = screen(60, 15).on(new UiEvent.Polled(denied));
        assertThat(screen.type("4").text())
                .contains("You are not allowed to read the log: log read needs admin", "next: ");
        assertThat(screen.type("7").text()).contains("Cannot list the locks: a txn needs reader");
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
        assertThat(screen.type("2").text()).contains("n2 stopped answering", "Who led");
        assertThat(screen.type("4").text()).contains("put key-122", "- missing", "? not read");
        assertThat(screen.type("5").text()).contains("knows that n1 leads");
    }

    @Test
    void eventsShowVoteFromBothSides() {
        assertThat(screen(120, 40).type("5").text())
                .containsPattern("n3 +3  vote +for n1")
                .containsPattern("n1 +3  vote +from n3");
    }

    @Test
    void logShowsNoOldValuesOfUnreachableNode() {
        TestScreen screen = screen(80, 24).type("4");
        assertThat(screen.text()).containsPattern("✓   ·   · .* put key-120");
        screen.on(cluster.silence("n3", "connection refused").pass(1000).poll());
        assertThat(screen.text()).containsPattern("✓   ·   \\? .* put key-120");
    }

    @Test
    void logNamesDifferencesInWords() {
        cluster.fork("n2", 119, 2);
        assertThat(screen(80, 24).type("4").text())
                .containsPattern("≠   · .* DIVERGED: put key-119")
                .contains("conflict: put key-120");
    }

    @Test
    void logShowsTheCallerAndOnEnterTheValue() {
        ByteString start = ByteString.copyFromUtf8("blue\n\u001b[2Jgreen");
        EntryValues values = new EntryValues(
                List.of(new EntryValues.Value("colour", false, start, start.size() + 2048)), false);
        TestScreen log = new TestScreen(TestScreen.plain(), new FakeActionRunner(), 80, 30)
                .on(new PollFixture(3)
                        .logs(new RecentEntries.Line(
                                120, 3, "command", 64, 0, "put colour", 1, "alice", values))
                        .poll())
                .type("4");
        assertThat(log.text()).contains("BY     WHAT", "alice  put colour").doesNotContain("blue");
        assertThat(log.press(KeyType.Enter).text())
                .containsPattern("by +alice")
                .containsPattern("value +blue")
                .contains("[2Jgreen", "and 2 KiB more", "log show --values --from 120 --to 120")
                .doesNotContain("\u001b");
    }

    @Test
    void entryNamesEachNodeByTheEndOfALongName() {
        PollFixture one = new PollFixture(1)
                .change(
                        "n1",
                        s -> s.setNode("node-in-frankfurt-west-2")
                                .getVotersBuilder(0)
                                .setNode("node-in-frankfurt-west-2"));
        TestScreen log = new TestScreen(TestScreen.plain(), new FakeActionRunner(), 80, 24)
                .on(one.log("node-in-frankfurt-west-2", 119, 120, 120).poll());
        assertThat(log.type("4").press(KeyType.Enter).text()).contains("west-2  stored");
    }
}
