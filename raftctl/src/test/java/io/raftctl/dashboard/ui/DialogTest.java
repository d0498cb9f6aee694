package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftctl.dashboard.model.ActionRunner.Problem;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import io.raftd.protocol.Uuids;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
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
        return new UiEvent.Answered(
                new Answer(action, true, exit, List.of(lines), List.of(), null, null));
    }

    private static UiEvent done(Action action, int exit, String... lines) {
        return new UiEvent.Answered(
                new Answer(action, false, exit, List.of(lines), List.of(), null, null));
    }

    private String message() {
        return screen.lines().get(22);
    }

    @Test
    void showsPlanWithCancelFocused() {
        screen.type("jT");
        assertThat(actions.planned).containsExactly(new Action.TransferLeadership("n2"));
        assertThat(screen.text())
                .contains("Checking...", "▸[ Cancel ]")
                .doesNotContain("[ Transfer ]");
        screen.on(planned(new Action.TransferLeadership("n2"), 0, "n2 would lead"));
        assertThat(screen.text())
                .contains("n1 stays a voter and follows n2.", "▸[ Cancel ]", " [ Transfer ]");
        screen.press(KeyType.Enter);
        assertThat(screen.text()).doesNotContain("Cancel");
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void enterDoesNothingWhilePlanIsPending() {
        screen.type("jjR").type("n3").press(KeyType.Enter, KeyType.Enter);
        screen.on(planned(REMOVE, 0, "free"));
        assertThat(actions.performed).isEmpty();
        assertThat(screen.text()).contains("free", "confirm:▸[n3_");
    }

    @Test
    void repeatedEnterRunsActionOnce() {
        Action transfer = new Action.TransferLeadership("n2");
        screen.type("jT").on(planned(transfer, 0, "n2 would lead"));
        screen.press(KeyType.Tab, KeyType.Enter, KeyType.Enter);
        assertThat(actions.performed).containsExactly(transfer);
    }

    @Test
    void showsOutcomeInWords() {
        Action transfer = new Action.TransferLeadership("n2");
        String unknown = "? Outcome unknown: the change may still happen.";
        Map<Integer, String> endings = Map.of(
                0,
                "● n2 took over.",
                6,
                "✖ Nothing changed: a line  ",
                10,
                unknown,
                11,
                "▲ Partly done: press T again to continue",
                77,
                unknown);
        for (int exit : endings.keySet()) {
            screen.type("gjT").on(planned(transfer, 0)).press(KeyType.ArrowRight, KeyType.Enter);
            assertThat(screen.text()).contains("Handing leadership to n2...", "▸[ Close ]");
            List<String> output = exit == 0 ? List.of() : List.of("old progress");
            Problem problem = exit == 0 ? null : new Problem("a line", List.of("  next: a step"));
            screen.on(new UiEvent.Answered(
                    new Answer(transfer, false, exit, output, List.of(), null, problem)));
            assertThat(screen.text())
                    .contains(endings.get(exit), "▸[ Close ]")
                    .doesNotContain("old progress", "(" + exit + ")");
            if (exit != 0) {
                assertThat(screen.text()).contains("a line", "next: a step");
            }
            screen.press(KeyType.Enter);
            assertThat(screen.text()).doesNotContain("Close");
        }
        assertThat(actions.performed).hasSize(5);
    }

    @Test
    void showsOutcomeAboveTheKeysAfterDialogCloses() {
        Action transfer = new Action.TransferLeadership("n2");
        screen.type("jT").on(planned(transfer, 0)).press(KeyType.ArrowRight, KeyType.Enter);
        screen.press(KeyType.Escape);
        assertThat(message()).isEqualTo("Handing leadership to n2...");
        screen.type("S");
        assertThat(message()).isEqualTo("Another change is still in progress");
        assertThat(actions.planned).hasSize(1);
        screen.on(done(transfer, 10));
        assertThat(message()).startsWith("? Outcome unknown: the change may still happen");
        screen.type("S");
        assertThat(actions.planned).hasSize(2);
    }

    @Test
    void changingChoiceRequestsNewPlan() {
        screen.type("jT").press(KeyType.ReverseTab).type(" ");
        assertThat(actions.planned)
                .containsExactly(
                        new Action.TransferLeadership("n2"), new Action.TransferLeadership("n3"));
        screen.on(planned(new Action.TransferLeadership("n2"), 0));
        assertThat(screen.text()).doesNotContain("[ Transfer ]").contains("Checking...");
        screen.on(planned(new Action.TransferLeadership("n3"), 0));
        assertThat(screen.text()).contains("follows n3", "(x) n3");
        screen.press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).containsExactly(new Action.TransferLeadership("n3"));
    }

    @Test
    void leaderIsNotOfferedAsTransferTarget() {
        screen.type("T");
        assertThat(actions.planned).containsExactly(new Action.TransferLeadership("n2"));
        assertThat(screen.text()).contains("(x) n2", "( ) n3").doesNotContain(") n1");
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
        assertThat(screen.text()).contains("Type n3 first.", "Type n3 to confirm:▸[");
        screen.type("n2").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        screen.press(KeyType.Backspace).type("3").press(KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        assertThat(screen.text()).doesNotContain("Cancel");
        screen.type("R").on(planned(REMOVE, 0)).type("n3");
        screen.press(KeyType.Tab, KeyType.ArrowRight, KeyType.Enter);
        assertThat(actions.performed).containsExactly(REMOVE);
    }

    @Test
    void refusedPlanBlocksAction() {
        screen.type("jjR")
                .on(new UiEvent.Answered(new Answer(
                        REMOVE,
                        true,
                        6,
                        List.of(),
                        List.of(),
                        null,
                        new Problem("2 needed", List.of()))));
        assertThat(screen.text()).contains("✖ Not possible: 2 needed");
        screen.type("n3").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        assertThat(actions.planned).containsExactly(REMOVE, REMOVE);
        screen.on(planned(REMOVE, 0, "free"));
        assertThat(screen.text()).contains(" [ Remove ]", "▸[ Cancel ]");
    }

    @Test
    void removeRequiresSelectedMember() {
        screen.type("/nobody").press(KeyType.Enter).type("R");
        assertThat(message()).isEqualTo("No member is selected");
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
        assertThat(screen.text()).contains("Id         ▸[_", "[ Check ]");
        screen.press(KeyType.Enter, KeyType.Enter, KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.planned).isEmpty();
        assertThat(screen.text()).contains("Fill in all fields first.");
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
        screen.press(KeyType.Tab, KeyType.Tab).type("5");
        assertThat(screen.text()).contains("▸[n45_ ", "[ Check ]").doesNotContain("4 members");
        screen.press(KeyType.ReverseTab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void transferResultIsUpdatedByLaterPolls() {
        Action transfer = new Action.TransferLeadership("n3");
        assertThat(screen.type("T").text()).contains("(x) n2");
        screen.press(KeyType.ArrowDown).on(planned(transfer, 0));
        assertThat(screen.lines().get(9)).contains("╭─ Transfer leadership");
        assertThat(screen.lines().get(23)).isEqualTo("Tab next  Enter choose  Esc cancel");
        screen.press(KeyType.Tab, KeyType.Enter).on(done(transfer, 0));
        cluster.elect().lead("n3", 4).change("n1", status -> status.setDiskFreeBytes(64 << 20));
        cluster.event(
                "n3", "leader_elected", 4, "leader", "n3", "electionMs", 14, "transfer", true);
        screen.on(cluster.poll());
        assertThat(screen.text())
                .contains(
                        "│ ● n3 is now the leader, in term 4. n1 follows.",
                        "│   No leader for 14 ms.",
                        "│ ▲ n1 has 64 MiB of disk space left",
                        "│   next: free space");
        assertThat(screen.lines().get(23)).isEqualTo("Enter close");
    }

    @Test
    void transferNeedsLeaderAndSuccessor() {
        screen.on(cluster.silenceAll().poll()).type("T");
        assertThat(message()).startsWith("There is no leader");
        screen.on(new PollFixture(1).poll()).type("T");
        assertThat(message()).isEqualTo("No other voter can take over");
        assertThat(actions.planned).isEmpty();
    }

    private void removeN3(int exit) {
        screen.type("jjRn3")
                .on(planned(REMOVE, 0))
                .press(KeyType.Tab, KeyType.Tab, KeyType.Enter)
                .on(done(REMOVE, exit));
    }

    @Test
    void removeResultNamesRemainingVoters() {
        removeN3(0);
        assertThat(screen.text())
                .contains("● n3 is no longer a member.")
                .doesNotContain("The voters");
        assertThat(screen.on(new PollFixture(2).poll()).text())
                .contains(
                        "The voters are n1 and n2.",
                        "raftd on n3 has stopped",
                        "▲ One more failure would stop all writes.",
                        "next: press A to add a node");
    }

    @Test
    void removedUnreachableNodeMayStillRun() {
        screen.on(cluster.silence("n3", "no answer").poll());
        removeN3(0);
        assertThat(screen.on(new PollFixture(2).poll()).text())
                .contains("Stop raftd on n3 if it is running");
    }

    @Test
    void pressingShortcutAgainReplansHalfDoneAction() {
        removeN3(11);
        assertThat(screen.type("R").text()).contains("▸[ Cancel ]");
        assertThat(actions.planned).containsExactly(REMOVE, REMOVE);
        assertThat(actions.performed).hasSize(1);
    }

    @Test
    void plansFitSmallPane() {
        TestScreen small = new TestScreen(TestScreen.plain(), actions, 60, 15).on(cluster.poll());
        for (String keys : List.of("T", "S", "jjR")) {
            small.type(keys).on(planned(actions.planned.getLast(), 0, "Now", "After"));
            assertThat(small.text())
                    .contains("HEALTHY", "Equivalent", "▸[ Cancel ]", "─╯", "Esc cancel");
            small.press(KeyType.Escape);
        }
    }

    @Test
    void doctorListsFindingsEvenIfReadonly() {
        Action doctor = new Action.Doctor();
        TestScreen readonly = open(new DashboardOptions(true, false, false, null, 500, null));
        assertThat(readonly.type("dd").text()).contains("Checking all nodes");
        readonly.on(new UiEvent.Answered(new Answer(
                doctor,
                true,
                5,
                List.of(),
                List.of(
                        new TextPage.Line(Tone.WARNING, "WARNING NO_SPARE: a risk"),
                        new TextPage.Line(Tone.PLAIN, "  next: a step")),
                null,
                null)));
        assertThat(readonly.text()).contains("▲ WARNING NO_SPARE: a risk", "  next: a step");
        assertThat(readonly.type("d").press(KeyType.Escape).text()).doesNotContain("Doctor");
        open(new DashboardOptions(false, false, false, new FakePlayback(), 500, null))
                .type("d");
        assertThat(actions.planned).containsExactly(doctor, doctor);
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void nodePageOpensMessagesAtTheirEndAndSettings() {
        TestScreen readonly = open(new DashboardOptions(true, false, false, null, 500, null));
        assertThat(readonly.press(KeyType.Enter).text()).contains("l messages  c settings");
        assertThat(readonly.type("l").text()).contains("Messages of n1", "Asking");
        List<String> lines =
                IntStream.range(0, 90).mapToObj(i -> "line " + i + ".").toList();
        readonly.on(new UiEvent.Answered(
                new Answer(actions.planned.get(0), true, 0, lines, List.of(), null, null)));
        assertThat(readonly.text()).contains("line 89.").doesNotContain("line 0.");
        Action follow = actions.planned.get(0);
        String[] more =
                IntStream.range(0, 99).mapToObj(i -> "line " + i + ".").toArray(String[]::new);
        assertThat(readonly.on(planned(follow, 0, more)).text()).contains("line 98.", "live");
        assertThat(readonly.type("g").on(planned(follow, 0, more)).text()).contains("line 0.");
        assertThat(readonly.press(KeyType.Escape).type("c").text()).contains("Settings of n1");
        assertThat(actions.planned)
                .hasExactlyElementsOfTypes(Action.Messages.class, Action.Settings.class);
    }

    @Test
    void messagesCanBeFilteredAndPaused() {
        screen.type("l");
        Action follow = actions.planned.getFirst();
        screen.on(planned(follow, 0, "lost the Quorum", "role changed")).type("/quorum");
        assertThat(screen.hasQuit()).isFalse();
        assertThat(screen.press(KeyType.Enter).text())
                .contains("lost the Quorum", "filter: quorum")
                .doesNotContain("role changed");

        screen.type("p").on(planned(follow, 0, "lost the Quorum", "role changed", "has a quorum"));
        assertThat(screen.text()).contains("paused").doesNotContain("has a quorum");
        assertThat(screen.type("p").text()).contains("has a quorum");
        assertThat(screen.type("/!").text()).contains("No match in the 3 lines of this window");
        assertThat(screen.press(KeyType.Enter, KeyType.Escape).text()).contains("role changed");
        assertThat(screen.press(KeyType.Escape).text()).doesNotContain("Messages of n1");
    }

    @Test
    void lastLineOffersOnlyTheKeysOfTheWindowOnTop() {
        assertThat(screen.type("l").lines().getLast()).isEqualTo("Esc close  / filter  q quit");
        assertThat(screen.press(KeyType.Escape).type("?").lines().getLast())
                .isEqualTo("Esc close  q quit");
        assertThat(screen.press(KeyType.Escape).type("S").lines().getLast())
                .isEqualTo("Tab next  Enter choose  Esc cancel");
    }

    @Test
    void resultOfAClosedDialogDoesNotHideTheKeys() {
        Action take = new Action.TakeSnapshot("n1");
        screen.type("S").on(planned(take, 0, "the plan"));
        screen.press(KeyType.Tab, KeyType.Enter, KeyType.Escape).type("l");
        screen.on(
                new UiEvent.Answered(new Answer(take, false, 0, List.of(), List.of(), null, null)));
        assertThat(screen.lines().get(22)).contains("n1 has a current snapshot");
        assertThat(screen.lines().get(23)).startsWith("Esc close");
    }

    @Test
    void replaceAsksForTheNewNodeAndTheOldName() {
        Action replace = new Action.Replace("n3", "n4", "h:1");
        screen.type("jjXn4").press(KeyType.Tab).type("h:1");
        screen.press(KeyType.Enter).press(KeyType.Enter).press(KeyType.Enter);
        assertThat(actions.planned).containsExactly(replace);
        screen.on(planned(replace, 0, "the plan")).type("n3");
        assertThat(screen.text()).contains("the plan", "raftctl member replace n3 n4 h:1");
        screen.press(KeyType.Enter).press(KeyType.Enter);
        assertThat(actions.performed).containsExactly(replace);
    }

    @Test
    void anotherClusterEndsThePlanForTheOldOne() {
        screen.type("jjR").on(planned(REMOVE, 0, "the plan"));
        for (String node : List.of("n1", "n2", "n3")) {
            cluster.change(node, status -> status.setCluster(Uuids.bytes(new UUID(7, 7))));
        }
        assertThat(screen.on(cluster.poll()).text())
                .contains("The nodes now belong to another cluster")
                .doesNotContain("the plan");
    }

    @Test
    void longPlanScrolls() {
        String[] lines = new String[40];
        for (int i = 0; i < lines.length; i++) {
            lines[i] = "line " + i + ".";
        }
        screen.type("jjR").on(planned(REMOVE, 0, lines));
        assertThat(screen.text()).contains("line 0.").doesNotContain("line 39.");
        for (int i = 0; i < 60; i++) {
            screen.press(KeyType.ArrowDown);
        }
        assertThat(screen.text())
                .contains("line 39.", "Equivalent command", "▸[ Cancel ]")
                .doesNotContain("line 0.");
        screen.press(KeyType.ArrowUp);
        assertThat(screen.text()).contains("line 39.").doesNotContain("Equivalent command");
    }

    @Test
    void readonlyAndReplayModesRunNoActions() {
        for (DashboardOptions options : List.of(
                new DashboardOptions(true, false, false, null, 500, null),
                new DashboardOptions(false, false, false, new FakePlayback(), 500, null))) {
            TestScreen other = open(options);
            for (String key : List.of("T", "S", "A", "R")) {
                other.type(key);
                assertThat(other.lines().get(22))
                        .isEqualTo(
                                options.replayed()
                                        ? "A replay cannot change the cluster"
                                        : "Changes are disabled by --readonly");
                other.press(KeyType.Tab, KeyType.Enter, KeyType.Escape);
            }
            assertThat(other.text()).doesNotContain("T transfer");
        }
        assertThat(actions.planned).isEmpty();
        assertThat(actions.performed).isEmpty();
    }

    @Test
    void productionContextMustBeTypedForEachChange() {
        actions.production = "prod";
        Action transfer = new Action.TransferLeadership("n2");
        screen.type("jT").on(planned(transfer, 0)).press(KeyType.ArrowRight, KeyType.Enter);
        assertThat(screen.text()).contains("Type prod first.");
        assertThat(actions.performed).isEmpty();
        screen.type("prod").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).containsExactly(transfer);
    }

    @Test
    void removalInProductionRequiresContextAndId() {
        actions.production = "prod";
        screen.type("jjR")
                .on(planned(REMOVE, 0))
                .type("prod")
                .press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).isEmpty();
        screen.type("/n3").press(KeyType.Tab, KeyType.Tab, KeyType.Enter);
        assertThat(actions.performed).containsExactly(REMOVE);
    }

    @Test
    void enterGoesOnAndChangesNoChoice() {
        screen.type("An4").press(KeyType.Enter).type("h:7").press(KeyType.Enter, KeyType.Enter);
        assertThat(screen.text()).contains("(x) voter", "▸[ Check ]");
        screen.press(KeyType.Enter);
        assertThat(actions.planned).containsExactly(new Action.Add("n4", "h:7", false));
    }

    @Test
    void strayYIsNotTypedIntoAField() {
        screen.type("An4").press(KeyType.Enter).type("h:7");
        screen.press(KeyType.Enter, KeyType.Enter, KeyType.Enter);
        screen.on(planned(new Action.Add("n4", "h:7", false), 0, "4 members")).type("y");
        assertThat(screen.text()).contains("[n4_", "4 members", "Choose a button with Tab");
        screen.press(KeyType.Escape).type("jjR").on(planned(REMOVE, 0)).type("y");
        assertThat(screen.text()).contains("confirm: [_ ");
        screen.type("n3").press(KeyType.Enter, KeyType.Enter);
        assertThat(actions.performed).containsExactly(REMOVE);
    }
}
