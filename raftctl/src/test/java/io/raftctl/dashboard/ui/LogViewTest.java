package io.raftctl.dashboard.ui;

import static io.raftctl.dashboard.ui.FakeLogReader.DELETION;
import static io.raftctl.dashboard.ui.FakeLogReader.LAST;
import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.UiEvent;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests scrolling, searching, going to a place and undoing in the dashboard's Log view. */
class LogViewTest {
    private static final Action UNDO = new Action.Undo(DELETION);
    static final UiEvent UNDO_PLAN = new UiEvent.Answered(new Answer(
            UNDO,
            true,
            0,
            List.of("Entry 4000 by alice, 1 d ago, deleted 1 key", "  + precious"),
            List.of(),
            "Bring back 1 key?",
            null));

    private final FakeLogReader log = new FakeLogReader();
    private final FakeActionRunner actions = new FakeActionRunner();
    private TestScreen screen = log.open(actions, 120, 24);

    /** Types a line, and lets the dashboard read all that it wants. */
    private String enter(String line) {
        return log.answerAll(screen.type(line).press(KeyType.Enter)).text();
    }

    private String type(String keys) {
        return log.answerAll(screen.type(keys)).text();
    }

    private String selected() {
        return screen.lines().stream()
                .filter(line -> line.startsWith("│ ▸"))
                .findFirst()
                .orElse("");
    }

    @Test
    void followingNeverWaitsForItsReadsAndSkipsWhatHasScrolledBy() {
        screen.on(log.poll(LAST + 5000));
        assertThat(selected()).contains("put key-105000 ");
        log.answerAll(screen);
        assertThat(selected()).contains("put key-105000 ");
        assertThat(log.requests).isBetween(1, 3);
    }

    @Test
    void scrollsBackWithoutGapsAndLetsGoOfWhatIsFarAway() {
        for (int page = 1; page <= 100; page++) {
            log.answerAll(screen.press(KeyType.PageUp));
            assertThat(selected()).contains("put key-" + (LAST - 14L * page) + " ");
        }
        int requests = log.requests;
        for (int page = 99; page >= 0; page--) {
            log.answerAll(screen.press(KeyType.PageDown));
            assertThat(selected()).contains("put key-" + (LAST - 14L * page) + " ");
        }
        assertThat(log.requests).as("the newer entries are read again").isGreaterThan(requests);
        assertThat(screen.text()).contains("following");
    }

    @Test
    void selectionStaysOnItsEntryWhileTheLogRushesOn() {
        type("k");
        log.answerAll(screen.on(log.poll(LAST + 5000)));
        assertThat(selected()).contains("put key-99999 ");
        type("jj");
        assertThat(selected()).contains("put key-100001 ");
        assertThat(type("G")).contains("following");
        assertThat(selected()).contains("put key-105000 ");
    }

    @Test
    void longRunOfRenewalsTakesOneRow() {
        assertThat(enter("@60001"))
                .containsSubsequence(
                        "put key-20000 ",
                        "40000 renewals and expiry checks, from 20001",
                        "put key-60001 ");
    }

    @Test
    void searchSaysNoMatchOnlyOfWhatItHasRead() {
        screen.type("/absent").press(KeyType.Enter);
        for (int percent = 0; percent < 100; percent += 10) {
            assertThat(screen.text())
                    .contains("Searching, " + percent + "% read", "Esc stop")
                    .doesNotContain("No match", "0 matches", "0 entries");
            log.answer(screen, 1);
        }
        assertThat(screen.text()).contains("No match in entries 1 to 100000");
    }

    @Test
    void searchSaysWhereTheNodesEnd() {
        log.oldest = 3500;
        assertThat(enter("/precious"))
                .contains("del precious", "Searched entries 3500 to 100000; older ones are gone")
                .doesNotContain("put precious");
        assertThat(enter("@12")).contains("No reachable node retains entries before 3500");
        assertThat(selected()).contains("put key-3500 ");
    }

    @Test
    void escapeStopsASearchAndThenClearsIt() {
        log.answer(screen.type("/precious").press(KeyType.Enter), 2).press(KeyType.Escape);
        assertThat(log.pending).isNull();
        assertThat(screen.on(log.poll(LAST)).text())
                .contains("Stopped at 20%: searched entries 80001 to 100000", "r resume");
        assertThat(log.pending).isNull();
        assertThat(type("r")).contains("put precious", "del precious", "2 matches");
        assertThat(screen.press(KeyType.Escape).text()).contains("put key-100000");
    }

    @Test
    void answerToACancelledSearchIsIgnored() {
        screen.type("/p");
        LogReader.Request old = Objects.requireNonNull(log.pending);
        screen.type("x").press(KeyType.Backspace);
        assertThat(log.pending).isEqualTo(old);
        assertThat(screen.on(new UiEvent.LogRead(old, new LogReader.Failed("interrupted")))
                        .text())
                .doesNotContain("interrupted");
    }

    @Test
    void failureIsNoResult() {
        log.answer(screen.type("/precious").press(KeyType.Enter), 1);
        log.error = "no node answers";
        assertThat(log.answerAll(screen).text())
                .contains("Cannot read the rest of the log: no node answers")
                .doesNotContain("No match");
        log.error = null;
        assertThat(type("r")).contains("del precious");
    }

    @Test
    void searchWithManyMatchesReadsOnlyAsFarAsTheOperatorScrolls() {
        assertThat(enter("/key")).contains("Searched entries 99801 to 100000; scroll up for more");
        assertThat(type("g")).contains("Searched entries 1 to ");
        assertThat(selected()).contains("put key-1 ");
    }

    @Test
    void searchTakesInNewEntriesUnlessPaused() {
        assertThat(enter("/key-100100")).contains("No match");
        screen.type("p").on(log.poll(LAST + 5000));
        assertThat(log.answerAll(screen).text()).contains("No match in entries 1 to 100000");
        assertThat(type("p")).contains("put key-100100", "Searched entries 1 to 105000");
    }

    @Test
    void matchLeadsToTheEntriesAroundIt() {
        enter("/precious");
        assertThat(type("e")).containsSubsequence("put key-3999", "del precious", "put key-4001");
        assertThat(selected()).contains("del precious");
    }

    @Test
    void goesToAnIndexOrATime() {
        enter("@70,000");
        assertThat(selected()).contains("put key-70000 ");
        enter("@3");
        assertThat(selected())
                .as("yesterday's entry has a date")
                .containsPattern("\\d\\d-\\d\\d 08:16:27");
        enter("@12:00");
        assertThat(selected()).contains("12:00:00.000", "put key-99816 ");
        assertThat(enter("@100001"))
                .contains("No entry 100001; press G for the last entry (100000)");
        assertThat(enter("@soon")).contains("'soon' is not a valid index or time; write 8214");
        assertThat(selected()).contains("put key-99816 ");
    }

    @Test
    void electionLeadsToTheStartOfItsTerm() {
        assertThat(type("2e")).contains("[4 Log]");
        assertThat(selected()).contains("put key-110 ");
    }

    @Test
    void eventLeadsToItsMomentByTheLeadersClock() {
        log.cluster.skew("n2", 600_000).event("n2", "stopping", 3);
        long index = LAST + (log.cluster.now() - 600_000 - PollFixture.NOON) / 1000;
        screen.on(log.poll(LAST));
        type("5e");
        assertThat(selected()).contains("put key-" + index + " ");
    }

    @Test
    void undoShowsThePlanAndTheQuestionBeforeItActs() {
        assertThat(enter("/precious")).contains("U undo");
        assertThat(screen.type("U").on(UNDO_PLAN).text())
                .contains("+ precious", "Bring back 1 key?", "raftctl undo --index 4000");
        assertThat(actions.performed).isEmpty();
        screen.press(KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).containsExactly(UNDO);
        List<TextPage.Line> result = List.of(new TextPage.Line(Tone.PLAIN, "Brought back 1 key"));
        screen.on(new UiEvent.Answered(new Answer(UNDO, false, 0, List.of(), result, null, null)));
        assertThat(screen.text()).contains("Brought back 1 key");
    }

    @Test
    void undoWithNothingToDoCannotBeConfirmed() {
        enter("/precious");
        screen.type("U")
                .on(new UiEvent.Answered(
                        new Answer(UNDO, true, 0, List.of("unchanged"), List.of(), null, null)))
                .press(KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void undoNeedsACommittedWrite() {
        String refusal = "Select a committed write in the Log view first";
        enter("@60000");
        assertThat(type("U")).contains(refusal).doesNotContain("U undo");
        assertThat(type("G1U")).contains(refusal);
        log.cluster.fork("n2", LAST, 2);
        assertThat(screen.on(log.cluster.poll()).type("4U").text()).contains(refusal);
        assertThat(actions.planned).isEmpty();
    }

    @Test
    void readonlySearchesButDoesNotUndo() {
        screen = log.open(
                new DashboardOptions(true, false, false, null, 500, null), actions, 80, 24);
        assertThat(enter("/precious")).contains("del precious").doesNotContain("U undo");
        assertThat(type("U")).contains("Changes are disabled by --readonly");
        assertThat(actions.planned).isEmpty();
    }

    @Test
    void replaySaysThatItHasOnlyWhatWasRecorded() {
        DashboardOptions replay =
                new DashboardOptions(true, false, false, new FakePlayback(), 500, null);
        screen = new TestScreen(replay, actions, 80, 24).on(new FakeLogReader().poll(LAST));
        assertThat(type("4")).contains("Entries: only what was recorded");
        assertThat(enter("/precious")).contains("No match in the entries recorded up to");
        assertThat(enter("@4000")).contains("The recording does not include that part of the log");
        assertThat(type("2e")).contains("The recording does not include that part of the log");
        enter("@99900");
        assertThat(selected()).contains("put key-99900 ");
    }
}
