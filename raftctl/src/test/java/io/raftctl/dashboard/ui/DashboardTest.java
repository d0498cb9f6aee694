package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TerminalTextUtils;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.TextColor.ANSI;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the dashboard's navigation, filters, popups and pause mode. The tests press keys and read
 * the screen.
 */
class DashboardTest {
    private final FakeActionRunner actions = new FakeActionRunner();
    private final PollFixture cluster = new PollFixture(3).elect().logs();
    private final TestScreen screen =
            new TestScreen(TestScreen.plain(), actions, 80, 24).on(cluster.poll());

    private String row(int row) {
        return screen.lines().get(row);
    }

    /** Returns the row that has the selection marker. */
    private String selected() {
        return screen.lines().stream()
                .filter(line -> line.startsWith("│ ▸"))
                .reduce((a, b) -> a + "\n" + b)
                .orElse("");
    }

    private static KeyStroke ctrl(char c) {
        return new KeyStroke(c, true, false);
    }

    @Test
    void keyBindingsAreUniqueAndFitHelp() {
        Set<String> strokes = new HashSet<>();
        KeyMap.SHARING.forEach(binding -> assertThat(binding.strokes()).allMatch(strokes::add));
        for (KeyMap.Binding binding : KeyMap.ALL) {
            assertThat(binding.strokes()).isNotEmpty().allMatch(strokes::add);
            assertThat(binding.keys()).hasSizeLessThanOrEqualTo(11);
            assertThat(binding.description()).isNotEmpty().hasSizeLessThanOrEqualTo(25);
        }
    }

    @Test
    void helpListsEveryKey() {
        screen.type("?");
        for (KeyMap.Binding binding : KeyMap.ALL) {
            assertThat(screen.text()).contains(binding.keys(), binding.description());
        }
        screen.type("?");
        assertThat(screen.text()).doesNotContain("transfer leadership");
    }

    @Test
    void numberKeySwitchesView() {
        String[] views = {"Overview", "Elections", "Network", "Log", "Events", "Speed"};
        for (int i = 0; i < views.length; i++) {
            screen.type(String.valueOf(i + 1));
            assertThat(row(1)).contains("[" + (i + 1) + " " + views[i] + "]");
        }
    }

    @Test
    void tabCyclesThroughViews() {
        screen.press(KeyType.Tab);
        assertThat(row(1)).contains("[2 Elections]");
        screen.press(KeyType.ReverseTab, KeyType.ReverseTab);
        assertThat(row(1)).contains("[0 Snapshots]");
        screen.press(KeyType.Tab);
        assertThat(row(1)).contains("[1 Overview]");
    }

    @Test
    void keysMoveTheSelectionAndStopAtTheEnds() {
        assertThat(selected()).contains("n1");
        screen.type("j");
        assertThat(selected()).contains("n2");
        screen.press(KeyType.ArrowDown);
        assertThat(selected()).contains("n3");
        screen.press(KeyType.ArrowDown).type("j");
        assertThat(selected()).contains("n3");
        screen.type("k");
        assertThat(selected()).contains("n2");
        screen.press(KeyType.ArrowUp, KeyType.ArrowUp);
        assertThat(selected()).contains("n1");
        screen.press(KeyType.End);
        assertThat(selected()).contains("n3");
        screen.type("g");
        assertThat(selected()).contains("n1");
    }

    @Test
    void pageKeysMoveByOnePage() {
        screen.type("4");
        assertThat(selected()).contains(" 122 ");
        screen.press(KeyType.PageUp);
        assertThat(selected()).contains(" 108 ");
        screen.press(ctrl('b'));
        assertThat(selected()).contains("  94 ");
        screen.press(ctrl('f')).press(KeyType.PageDown);
        assertThat(selected()).contains(" 122 ");
        screen.press(KeyType.Home);
        assertThat(selected()).contains("  90 ");
        screen.type("G");
        assertThat(selected()).contains(" 122 ");
    }

    @Test
    void selectionFollowsNewEventsUntilMoved() {
        screen.type("5");
        assertThat(screen.text()).contains("15 events, following");
        screen.on(cluster.event("n2", "stopping", 3).poll());
        assertThat(selected()).contains("stopped on request");
        screen.type("k");
        assertThat(screen.text()).contains("16 events ─");
        String kept = selected();
        screen.on(cluster.event("n2", "started", 3).poll());
        assertThat(selected()).isEqualTo(kept);
        screen.type("G");
        assertThat(screen.text()).contains("17 events, following");
    }

    @Test
    void selectionSurvivesEvictionOfOldEvents() {
        screen.type("5k");
        String kept = selected();
        for (int i = 0; i < 1990; i++) {
            cluster.event("n2", "started", 3);
        }
        screen.on(cluster.poll());
        assertThat(selected()).isEqualTo(kept);
        assertThat(screen.text()).contains("2001 events");
    }

    @Test
    void filterAppliesWhileTypingAndEnterKeepsIt() {
        screen.type("/N2");
        assertThat(screen.text()).contains("1 node; filter: N2");
        assertThat(row(23)).startsWith("/N2_");
        screen.press(KeyType.Backspace).type("3");
        assertThat(screen.text()).contains("1 node; filter: N3");
        screen.press(KeyType.Enter);
        assertThat(row(23)).startsWith("? help");
        assertThat(selected()).contains("n3");
        screen.type("q");
        assertThat(screen.hasQuit()).isTrue();
    }

    @Test
    void escapeClearsFilter() {
        screen.type("/nothing has this");
        assertThat(screen.text()).contains("0 nodes");
        screen.press(KeyType.Escape);
        assertThat(screen.text()).contains("★ n1", "● n2", "● n3").doesNotContain("filter");
        screen.type("/n3").press(KeyType.Enter, KeyType.Escape);
        assertThat(screen.text()).contains("★ n1", "● n2", "● n3").doesNotContain("filter");
    }

    @Test
    void eachViewHasItsOwnFilter() {
        screen.type("/n3").press(KeyType.Enter).type("5");
        assertThat(screen.text()).contains("15 events");
        screen.type("1");
        assertThat(screen.text()).contains("1 node; filter: n3");
    }

    @Test
    void enterOpensDetailsOfSelectedItem() {
        screen.type("j").press(KeyType.Enter);
        assertThat(screen.text()).contains("Node n2", "Disk id", "12345678-0000-4002");
        screen.press(KeyType.Escape);
        assertThat(screen.text()).doesNotContain("Disk id");
        screen.type("4").press(KeyType.Enter);
        assertThat(screen.text()).contains("Log entry 122", "checksum");
        screen.press(KeyType.Enter).type("5").press(KeyType.Enter);
        assertThat(screen.text()).contains("Event leader_changed");
    }

    @Test
    void openDetailsUpdateWithEachPoll() {
        screen.press(KeyType.Enter);
        assertThat(screen.text()).contains("Committed    120");
        screen.on(cluster.change("n1", status -> status.setCommitIndex(121)).poll());
        assertThat(screen.text()).contains("Committed    121");
    }

    @Test
    void wideAndControlCharactersKeepBorderAligned() {
        screen.on(
                cluster.event("n2", "started", 3, "version", "日本語\u0007é\ttext").poll());
        screen.type("5").press(KeyType.Enter);
        List<String> frame =
                screen.lines().stream().filter(line -> line.startsWith("│")).toList();
        assertThat(frame).hasSizeGreaterThan(4);
        assertThat(frame).anyMatch(line -> line.contains("日本語\\x07é\\x09text")).allSatisfy(line -> {
            String upTo = line.substring(0, line.lastIndexOf('│'));
            assertThat(TerminalTextUtils.getColumnWidth(upTo)).isEqualTo(79);
        });
    }

    @Test
    void enterOpensNothingWithoutSelection() {
        screen.type("/nothing").press(KeyType.Enter, KeyType.Enter);
        assertThat(screen.text()).doesNotContain("Esc close");
    }

    @Test
    void nodePageScrollsInSmallWindow() {
        TestScreen small = new TestScreen(TestScreen.plain(), actions, 60, 15).on(cluster.poll());
        assertThat(small.press(KeyType.Enter).text()).contains("Address").doesNotContain("Version");
        assertThat(small.type("G").text()).contains("Version").doesNotContain("Address");
        assertThat(small.type("gj").text()).contains("Address").doesNotContain("up since");
        assertThat(small.press(KeyType.ArrowUp).text()).contains("up since");
        assertThat(small.press(KeyType.PageDown, KeyType.End).text()).contains("Version");
    }

    @Test
    void pauseFreezesScreenUntilResumed() {
        screen.type("p");
        String held = screen.text();
        assertThat(row(0)).endsWith(" PAUSED 0s");
        cluster.lead("n2", 4).pass(5000);
        screen.on(cluster.event("n2", "leader_elected", 4).poll());
        screen.on(new UiEvent.Ticked(cluster.now() + 9000));
        assertThat(screen.text()).isEqualTo(held.replace(" PAUSED 0s", "PAUSED 14s"));
        screen.type("p");
        assertThat(row(0)).contains("leader n2, term 4").endsWith("12:04:10Z");
    }

    @Test
    void tickUpdatesAges() {
        screen.on(cluster.silence("n3", "connection refused").pass(1000).poll());
        assertThat(screen.text()).contains("unreachable 1s");
        screen.on(new UiEvent.Ticked(cluster.now() + 4000));
        assertThat(screen.text()).contains("unreachable 5s");
    }

    @Test
    void recoveredNodesAreNoLongerStale() {
        screen.on(cluster.silenceAll().poll())
                .on(new PollFixture(3).pass(90_000).poll());
        assertThat(screen.text()).contains("● HEALTHY").doesNotContain("seen ", "No node");
    }

    @Test
    void qAndCtrlCQuit() {
        screen.type("q");
        assertThat(screen.hasQuit()).isTrue();
        for (KeyStroke key : List.of(ctrl('c'), ctrl('C'), new KeyStroke(KeyType.EOF))) {
            TestScreen other =
                    new TestScreen(TestScreen.plain(), actions, 80, 24).on(cluster.poll());
            assertThat(other.type("?").press(key).hasQuit()).isTrue();
        }
    }

    @Test
    void ctrlCQuitsDuringTextInputButQDoesNot() {
        screen.type("/q");
        assertThat(screen.hasQuit()).isFalse();
        screen.press(KeyType.Enter).type("Aq");
        assertThat(screen.hasQuit()).isFalse();
        screen.press(ctrl('c'));
        assertThat(screen.hasQuit()).isTrue();
    }

    @Test
    void unboundKeysDoNothing() {
        String before = screen.text();
        screen.type("xyzB%")
                .press(KeyType.F5, KeyType.Insert, KeyType.Unknown, KeyType.Escape)
                .press(new KeyStroke('q', false, true))
                .press(ctrl('q'));
        assertThat(screen.text()).isEqualTo(before);
        assertThat(screen.hasQuit()).isFalse();
    }

    @Test
    void refusesClusterChangesInTooSmallWindow() {
        TestScreen small = new TestScreen(TestScreen.plain(), actions, 59, 24).on(cluster.poll());
        assertThat(small.type("jjT").text()).contains("▸ ● n3", "Changes need a 60x15 window");
        small.press(KeyType.Tab, KeyType.Enter);
        assertThat(actions.planned).isEmpty();
        assertThat(small.type("q").hasQuit()).isTrue();
    }

    @Test
    void usesOnlyBoldAndReverseWithoutColours() {
        cluster.silence("n3", "connection refused");
        screen.on(cluster.poll());
        assertThat(screen.characters()).allSatisfy(character -> {
            assertThat(character.getForegroundColor()).isEqualTo(ANSI.DEFAULT);
            assertThat(character.getBackgroundColor()).isEqualTo(ANSI.DEFAULT);
            assertThat(character.getModifiers()).isSubsetOf(SGR.BOLD, SGR.REVERSE);
        });
    }

    @Test
    void usesOnlyBasicColoursAndAGrey() {
        DashboardOptions colored = new DashboardOptions(false, false, true, null, 500, null);
        cluster.silence("n3", "connection refused");
        TestScreen other = new TestScreen(colored, actions, 120, 40).on(cluster.poll());
        assertThat(other.characters())
                .extracting(character -> character.getForegroundColor())
                .contains(ANSI.GREEN, ANSI.RED)
                .isSubsetOf(
                        ANSI.DEFAULT,
                        ANSI.GREEN,
                        ANSI.YELLOW,
                        ANSI.RED,
                        ANSI.CYAN,
                        new TextColor.Indexed(243));
    }

    @Test
    void asciiModeDrawsOnlyAscii() {
        DashboardOptions ascii = new DashboardOptions(false, true, false, null, 500, null);
        for (int[] size : new int[][] {{80, 24}, {120, 40}, {200, 50}}) {
            TestScreen other = new TestScreen(ascii, actions, size[0], size[1]);
            cluster.event("日本", "started", 3, "version", "ü").silence("n3", "réfusé");
            other.on(cluster.poll());
            for (String keys : List.of("1", "2", "3", "4", "5", "6", "7", "?", "?A")) {
                assertThat(other.type(keys).text())
                        .matches(text ->
                                text.chars().allMatch(c -> c == '\n' || c >= ' ' && c < 0x7f));
            }
        }
    }

    @Test
    void showsStateSizeAndLimitOnTheSmallestScreen() {
        PollFixture nodes = new PollFixture(3)
                .change(
                        "n1",
                        s -> s.setStateSize(1 << 20).setStateLimit(4 << 20).setStateTwice(4 << 20));
        TestScreen smallest = new TestScreen(TestScreen.plain(), new FakeActionRunner(), 60, 15);
        assertThat(smallest.on(nodes.poll()).text()).contains("state 1 of 4 MiB");
    }

    @Test
    void cursorKeepsTheColourOfItsRow() {
        TestScreen colored = new TestScreen(
                new DashboardOptions(false, false, true, null, 500, null), actions, 80, 24);
        colored.on(cluster.silence("n3", "connection refused").poll()).type("G");
        assertThat(colored.lines().get(6)).startsWith("│ ▸ ✖ n3");
        assertThat(colored.characters().get(6 * 80 + 6).getForegroundColor()).isEqualTo(ANSI.RED);
    }

    @Test
    void headerNamesTheContextInRedIfItIsProduction() {
        for (boolean production : List.of(true, false)) {
            for (int columns : List.of(60, 80, 120)) {
                DashboardOptions options = new DashboardOptions(
                        false,
                        false,
                        true,
                        null,
                        500,
                        new DashboardOptions.Context("prod", production));
                TestScreen named = new TestScreen(options, actions, columns, 24).on(cluster.poll());
                int row = columns < 80 ? 1 : 0;
                int column = named.lines().get(row).indexOf("prod");
                assertThat(named.lines().get(0)).contains("leader n1", "can lose 1");
                assertThat(column).isPositive();
                assertThat(named.characters().get(row * columns + column).getForegroundColor())
                        .isEqualTo(production ? ANSI.RED : ANSI.DEFAULT);
            }
        }
    }

    @Test
    void replayKeysControlThePlayback() {
        assertThat(screen.type(".").text()).contains("This key works only in a replay");
        FakePlayback playback = new FakePlayback();
        TestScreen replay = new TestScreen(
                new DashboardOptions(true, false, false, playback, 500, null), actions, 80, 24);
        assertThat(replay.on(cluster.poll()).type(">>><").text()).contains("replay 4x", ". step");
        assertThat(replay.type("p.").on(cluster.lead("n2", 4).poll()).text())
                .contains("replay paused", "leader n2");
        assertThat(playback.steps).isEqualTo(1);
    }
}
