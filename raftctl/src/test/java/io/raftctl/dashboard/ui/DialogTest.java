package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the dashboard's action dialogs. A dialog first makes a dry run of its action, called the
 * plan. The action may run only after the plan has succeeded and the operator has confirmed.
 */
class DialogTest {
    private static final Action REMOVE = new Action.Remove("n3");

    private final FakeActionRunner actions = new FakeActionRunner();
    private final PollFixture cluster = new PollFixture(3);
    private final TestScreen screen = open(TestScreen.plain());

    private TestScreen open(DashboardOptions options) {
        return new TestScreen(options, actions, 80, 24).on(cluster.poll());
    }

    private static UiEvent planned(Action action, int exit, String... lines) {
        return new UiEvent.Answered(new Answer(action, true, exit, List.of(lines)));
    }

    private static UiEvent done(Action action, int exit, String... lines) {
        return new UiEvent.Answered(new Answer(action, false, exit, List.of(lines)));
    }

    private String bottom() {
        return screen.lines().get(23);
    }

    @Test
    void showsPlanWithCancelFocused() {
        screen.type("jT");
        assertThat(actions.planned).containsExactly(new Action.TransferLeadership("n2"));
        assertThat(screen.text())
                .contains("Finding out", "▸[ Cancel ]")
                .doesNotContain("[ Transfer ]");
        screen.on(planned(new Action.TransferLeadership("n2"), 0, "n2 would lead"));
        assertThat(screen.text()).contains("n2 would lead", "▸[ Cancel ]", " [ Transfer ]");
        screen.press(KeyType.Enter);
        assertThat(screen.text()).doesNotContain("Cancel");
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void enterCancelsWhilePlanIsPending() {
        screen.type("jjR").type("n3").press(KeyType.Enter, KeyType.Enter);
        assertThat(screen.text()).doesNotContain("Cancel");
        screen.on(planned(REMOVE, 0, "free"));
        assertThat(actions.performed).isEmpty();
        assertThat(screen.text()).doesNotContain("free");
    }

    @Test
    void repeatedEnterRunsActionOnce() {
        Action transfer = new Action.TransferLeadership("n2");
        screen.type("jT").on(planned(transfer, 0, "n2 would lead"));
        screen.press(KeyType.Tab, KeyType.Enter, KeyType.Enter);
        assertThat(actions.performed).containsExactly(transfer);
    }

    @Test
    void showsOutcomeWithExitCode() {
        Action transfer = new Action.TransferLeadership("n2");
        for (int[] exit : new int[][] {{0}, {6}, {10}, {11}, {77}}) {
            screen.type("gjT").on(planned(transfer, 0)).press(KeyType.ArrowRight, KeyType.Enter);
            assertThat(screen.text()).contains("Being done", "▸[ Close ]");
            screen.on(done(transfer, exit[0], "a line"));
            assertThat(screen.text()).contains("a line", "(" + exit[0] + ")", "▸[ Close ]");
            screen.press(KeyType.Enter);
            assertThat(screen.text()).doesNotContain("Close");
        }
        assertThat(actions.performed).hasSize(5);
    }

    @Test
    void showsOutcomeOnBottomLineAfterDialogCloses() {
        Action transfer = new Action.TransferLeadership("n2");
        screen.type("jT").on(planned(transfer, 0)).press(KeyType.ArrowRight, KeyType.Enter);
        screen.press(KeyType.Escape);
        assertThat(bottom()).isEqualTo("transfer to n2 is under way");
        screen.type("S");
        assertThat(bottom()).isEqualTo("transfer to n2 is under way still");
        assertThat(actions.planned).hasSize(1);
        screen.on(done(transfer, 10));
        assertThat(bottom()).startsWith("transfer to n2: unknown");
        screen.type("S");
        assertThat(actions.planned).hasSize(2);
    }

    @Test
    void changingChoiceRequestsNewPlan() {
        screen.type("jT").press(KeyType.ReverseTab).type(" ");
        assertThat(actions.planned)
                .containsExactly(
                        new Action.TransferLeadership("n2"), new Action.TransferLeadership(null));
        screen.on(planned(new Action.TransferLeadership("n2"), 0, "old"));
        assertThat(screen.text()).doesNotContain("old").contains("Finding out");
        screen.on(planned(new Action.TransferLeadership(null), 0, "n3 suits best"));
        assertThat(screen.text()).contains("n3 suits best", "(x) the one that suits best");
        screen.press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).containsExactly(new Action.TransferLeadership(null));
    }

    @Test
    void leaderIsNotOfferedAsTransferTarget() {
        screen.type("T");
        assertThat(actions.planned).containsExactly(new Action.TransferLeadership(null));
        assertThat(screen.text()).contains("To: (x) the one that suits best").doesNotContain("( )");
    }

    @Test
    void snapshotTargetsSelectedNodeOrAllNodes() {
        screen.type("jjS");
        assertThat(actions.planned).containsExactly(new Action.TakeSnapshot("n3"));
        screen.press(KeyType.Escape).type("/nobody").press(KeyType.Enter).type("S");
        assertThat(actions.planned).endsWith(new Action.TakeSnapshot(null));
    }

    @Test
    void removeRequiresTypedId() {
        screen.type("jjR").on(planned(REMOVE, 0, "free"));
        screen.press(KeyType.ArrowRight, KeyType.Enter);
        assertThat(screen.text()).contains("Type n3 to agree first.", "▸ Type n3");
        screen.type("n2").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        screen.press(KeyType.Backspace).type("3").press(KeyType.Enter, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        assertThat(screen.text()).doesNotContain("Cancel");
        screen.type("R").on(planned(REMOVE, 0)).type("n3");
        screen.press(KeyType.Tab, KeyType.ArrowRight, KeyType.Enter);
        assertThat(actions.performed).containsExactly(REMOVE);
    }

    @Test
    void refusedPlanBlocksAction() {
        screen.type("jjR").on(planned(REMOVE, 6, "2 needed"));
        assertThat(screen.text()).contains("refused by a safety check (6)", "2 needed");
        screen.type("n3").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        assertThat(actions.planned).containsExactly(REMOVE, REMOVE);
        screen.on(planned(REMOVE, 0, "free"));
        assertThat(screen.text()).contains(" [ Remove ]", "▸[ Cancel ]");
    }

    @Test
    void removeRequiresSelectedMember() {
        screen.type("/nobody").press(KeyType.Enter).type("R");
        assertThat(bottom()).isEqualTo("No member is selected.");
        assertThat(actions.planned).isEmpty();
    }

    @Test
    void distinguishesMembersWithSameIdByDisk() {
        PollFixture replaced = new PollFixture(3);
        replaced.change(
                "n1",
                status -> status.addLearners(status.getVoters(2).toBuilder()
                        .setDisk(status.getVoters(1).getDisk())));
        TestScreen other = new TestScreen(TestScreen.plain(), actions, 80, 24).on(replaced.poll());
        other.type("jjjR");
        assertThat(actions.planned).containsExactly(new Action.Remove("n3/12345678"));
    }

    @Test
    void addRequiresIdAndAddress() {
        screen.type("A");
        assertThat(screen.text()).contains("▸ Id:", "[ Plan ]");
        screen.press(KeyType.Enter, KeyType.Enter, KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.planned).isEmpty();
        assertThat(screen.text()).contains("Something has to be filled in first.");
        screen.type("n4").press(KeyType.Enter).type("h:7");
        screen.press(KeyType.Tab).type(" ").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        Action add = new Action.Add("n4", "h:7", true);
        assertThat(actions.planned).containsExactly(add);
        screen.on(planned(add, 0, "4 members"));
        assertThat(screen.text()).contains("▸[ Cancel ]", "4 members");
        screen.press(KeyType.ArrowRight, KeyType.Enter);
        assertThat(actions.performed).containsExactly(add);
    }

    @Test
    void editingIdDiscardsPlan() {
        screen.type("An4").press(KeyType.Tab).type("h:7");
        screen.press(KeyType.Tab, KeyType.Tab, KeyType.Tab, KeyType.Enter);
        screen.on(planned(new Action.Add("n4", "h:7", false), 0, "4 members"));
        screen.type("5");
        assertThat(screen.text()).contains("Id: [n45_]", "[ Plan ]").doesNotContain("4 members");
        screen.press(KeyType.ReverseTab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void longPlanScrolls() {
        String[] lines = new String[40];
        for (int i = 0; i < lines.length; i++) {
            lines[i] = "line " + i + ".";
        }
        screen.type("jT").on(planned(new Action.TransferLeadership("n2"), 0, lines));
        assertThat(screen.text()).contains("line 0.").doesNotContain("line 39.");
        for (int i = 0; i < 60; i++) {
            screen.press(KeyType.ArrowDown);
        }
        assertThat(screen.text()).contains("line 39.", "▸[ Cancel ]").doesNotContain("line 0.");
        screen.press(KeyType.ArrowUp);
        assertThat(screen.text()).contains("line 38.").doesNotContain("line 39.");
    }

    @Test
    void readonlyAndReplayModesRunNoActions() {
        for (DashboardOptions options : List.of(
                new DashboardOptions(true, false, false, false, 500),
                new DashboardOptions(false, false, false, true, 500))) {
            TestScreen other = open(options);
            for (String key : List.of("T", "S", "A", "R")) {
                other.type(key);
                assertThat(other.lines().get(23))
                        .isIn(
                                "Changes are disabled by --readonly",
                                "A replay cannot change the cluster");
                other.press(KeyType.Tab, KeyType.Enter, KeyType.Escape);
            }
            assertThat(other.text()).doesNotContain("T transfer");
        }
        assertThat(actions.planned).isEmpty();
        assertThat(actions.performed).isEmpty();
    }
}
