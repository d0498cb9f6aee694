package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.CommandShell.Phase;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the keys of the dashboard's command line. */
class CommandLineTest {
    private final FakeCommandShell shell = new FakeCommandShell();
    private final TestScreen screen = shell.open(TestScreen.plain(), 80, 24);

    private static KeyStroke ctrl(char key) {
        return new KeyStroke(key, true, false);
    }

    @Test
    void opensInEveryViewAndOverTheHelp() {
        for (String key : List.of("1", "2", "3", "4", "5", "6", "7", "8", "9", "0", "?")) {
            assertThat(screen.type(key + ":q").lines().getLast()).startsWith(":q_");
            screen.press(ctrl('c'));
        }
        assertThat(screen.hasQuit()).isFalse();
        assertThat(shell.calls).isEmpty();
    }

    @Test
    void editsAndRecallsCommands() {
        screen.type(":new").press(KeyType.ArrowUp, KeyType.ArrowUp, KeyType.ArrowUp);
        assertThat(screen.lines().getLast()).startsWith(":status_");
        assertThat(screen.press(KeyType.ArrowDown, KeyType.ArrowDown).lines().getLast())
                .startsWith(":new_");
        screen.press(KeyType.ArrowUp)
                .press(ctrl('w'))
                .type("show n😀")
                .press(KeyType.Backspace)
                .type("2");
        screen.press(KeyType.Home, KeyType.Delete).type("M").press(KeyType.Enter);
        assertThat(shell.calls).containsExactly("run Member show n2");
    }

    @Test
    void longCommandIsKeptWhole() {
        String line = "kv put a " + "日".repeat(3000) + "!";
        assertThat(screen.type(":" + line).lines().getLast()).endsWith("日!_");
        screen.press(KeyType.Enter);
        assertThat(shell.calls).containsExactly("run " + line);
    }

    @Test
    void lateCompletionIsIgnored() {
        screen.type(":mem")
                .press(KeyType.Tab)
                .type("o")
                .on(new UiEvent.Completed("mem", "member ", Map.of()));
        assertThat(screen.lines().getLast()).startsWith(":memo_");
    }

    @Test
    void pastedInputLosesNoLine() {
        screen.type(":kv put a -")
                .press(KeyType.Enter)
                .on(FakeCommandShell.ran("kv", Phase.ASKING));
        screen.type("one").press(KeyType.Enter).type("two").press(KeyType.Enter).press(ctrl('d'));
        for (int i = 0; i < 2; i++) {
            screen.on(FakeCommandShell.ran("kv", Phase.RUNNING))
                    .on(FakeCommandShell.ran("kv", Phase.ASKING));
        }
        assertThat(shell.calls)
                .containsExactly("run kv put a -", "answer one", "answer two", "answer null");
    }

    @Test
    void secondCtrlCQuitsIfTheCommandDoesNotStop() {
        screen.type(":wait leader").press(KeyType.Enter).type("q").press(ctrl('c'));
        assertThat(shell.calls).endsWith("stop");
        assertThat(screen.hasQuit()).isFalse();
        assertThat(screen.press(ctrl('c')).hasQuit()).isTrue();
    }

    @Test
    void ctrlCThatComesTooLateOnlyClosesTheWindow() {
        screen.type(":status")
                .press(KeyType.Enter)
                .on(FakeCommandShell.ran("status", Phase.ENDED, "fine"));
        assertThat(screen.press(ctrl('c')).text()).doesNotContain("fine");
        assertThat(screen.hasQuit()).isFalse();
    }

    @Test
    void pollsGoOnBehindTheOutput() {
        screen.type(":kv watch a")
                .press(KeyType.Enter)
                .on(FakeCommandShell.ran("kv watch a", Phase.RUNNING, "\033[2J"));
        assertThat(screen.on(new PollFixture(3).lead("n2", 4).poll()).text())
                .contains("leader n2", "\\x1b[2J");
    }

    @Test
    void backupBeginsACommandUnlessReadonly() {
        screen.type("0Bb/").press(KeyType.Enter);
        assertThat(shell.calls).containsExactly("run snapshot save b/");
        TestScreen readonly =
                shell.open(new DashboardOptions(true, false, false, null, 500, null), 80, 24);
        assertThat(readonly.type("B").text()).contains("Changes are disabled by --readonly");
    }

    @Test
    void replayRunsNoCommands() {
        TestScreen replay = new TestScreen(
                new DashboardOptions(true, false, false, new FakePlayback(), 500, null),
                new FakeActionRunner(),
                80,
                24);
        assertThat(replay.type(":").text()).contains("A replay cannot run commands");
    }
}
