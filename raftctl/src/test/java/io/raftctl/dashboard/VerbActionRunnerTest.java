package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Transferred;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that each dashboard action runs the right raftctl command. Uses a fake cluster. */
class VerbActionRunnerTest {
    private final FakeCluster cluster = new FakeCluster();
    private final UiEventQueue answers = new UiEventQueue();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CountDownLatch hold = new CountDownLatch(1);
    private final CountDownLatch asked = new CountDownLatch(1);

    @AfterEach
    void close() {
        hold.countDown();
        cluster.close();
    }

    private VerbActionRunner actions(Duration timeout) {
        return new VerbActionRunner(cluster.cli().globals(err), answers, timeout);
    }

    private ActionRunner.Answer answer() throws InterruptedException {
        List<UiEvent> next = answers.next(30_000);
        assertThat(next).hasSize(1);
        return ((UiEvent.Answered) next.get(0)).answer();
    }

    private void holdTransfers() {
        cluster.on(OpCase.TRANSFER, (node, request, body) -> {
            asked.countDown();
            try {
                assertThat(hold.await(60, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            return Answer.failed(ErrorCode.FAILED, "too late");
        });
    }

    @Test
    void messagesAreFollowed() throws InterruptedException {
        cluster.on(OpCase.MESSAGES_READ, (node, request, body) -> {
            Response.Builder response = Response.newBuilder();
            response.getMessagesBuilder().addMessagesBuilder().setLevel("info").setText("news");
            return Answer.of(response);
        });
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            actions.plan(new Action.Messages("n1"));
            List<String> lines = List.of();
            while (lines.size() < 2) {
                lines = ((UiEvent.Answered) answers.next(30_000).get(0))
                        .answer()
                        .lines();
            }
            assertThat(lines).allMatch(line -> line.endsWith("news"));
        }
    }

    @Test
    void planIsDryRun() throws InterruptedException {
        Action transfer = new Action.TransferLeadership("n2");
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            actions.plan(transfer);
            assertThat(answer())
                    .extracting("action", "planned", "exit", "lines", "problem")
                    .containsExactly(
                            transfer, true, 0, List.of("Now    n1 leads", "After  n2 leads"), null);
            actions.plan(new Action.TakeSnapshot(null));
            assertThat(answer().lines()).hasSize(4);
            actions.plan(new Action.Remove("n3"));
            ActionRunner.Answer remove = answer();
            assertThat(remove.exit()).as("%s", remove).isZero();
            actions.plan(new Action.Remove("n9"));
            ActionRunner.Answer unknown = answer();
            assertThat(unknown.exit()).isEqualTo(7);
            assertThat(unknown.problem())
                    .isEqualTo(new ActionRunner.Problem(
                            "no member 'n9'", List.of("  next: raftctl member list")));
        }
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void performsActionWithoutPrompt() throws InterruptedException {
        cluster.on(
                OpCase.TRANSFER,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setTransferred(Transferred.newBuilder().setLeader("n2").setTerm(8))));
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            actions.perform(new Action.TransferLeadership(null));
            ActionRunner.Answer answer = answer();
            assertThat(answer.planned()).isFalse();
            assertThat(answer.lines()).containsExactly("n2", "n2 is now the leader, in term 8");
            actions.perform(new Action.Remove("n3"));
            assertThat(answer().exit()).isZero();
            assertThat(cluster.members(true)).containsExactly("n1", "n2");
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    /** The view finds another cluster a moment before the screen shows it. */
    @Test
    void changeGoesOnlyToTheClusterOfItsPlan() throws InterruptedException {
        Globals globals = cluster.cli().globals(err);
        Action remove = new Action.Remove("n3");
        try (VerbActionRunner actions =
                new VerbActionRunner(globals, answers, Duration.ofMinutes(1))) {
            actions.plan(remove);
            assertThat(answer().exit()).isZero();
            cluster.named(new UUID(1, 2));
            try (DashboardProbe probe = new DashboardProbe(globals)) {
                assertThat(probe.whole().cluster().clusterId()).isEqualTo(new UUID(1, 2));
            }
            actions.perform(remove);
            assertThat(answer().exit()).isEqualTo(ErrorCode.MISMATCH.exit());
            assertThat(cluster.changes()).isEmpty();

            actions.plan(remove);
            assertThat(answer().exit()).isZero();
            actions.perform(remove);
            assertThat(answer().exit()).isZero();
        }
    }

    @Test
    void runsDoctor() throws InterruptedException {
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            actions.plan(new Action.Doctor());
            TextPage.Line verdict = answer().page().get(0);
            assertThat(verdict.text()).contains("leader n1");
            assertThat(verdict.tone()).isEqualTo(Tone.GOOD);
        }
    }

    @Test
    void interruptsActionAfterTimeout() throws InterruptedException {
        holdTransfers();
        try (VerbActionRunner actions = actions(Duration.ofMillis(300))) {
            actions.perform(new Action.TransferLeadership("n2"));
            ActionRunner.Answer answer = answer();
            assertThat(answer.exit()).isIn(10, 130);
            assertThat(answer.problem()).isNotNull();
        }
    }

    @Test
    void closePrintsOutputOfRunningAction() throws InterruptedException {
        holdTransfers();
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            actions.perform(new Action.TransferLeadership("n2"));
            assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("raftctl: ");
    }

    @Test
    void mapsActionsToCommandLines() {
        assertThat(line(new Action.TransferLeadership(null), true))
                .isEqualTo("leader transfer --dry-run");
        assertThat(line(new Action.TransferLeadership("n2"), false))
                .isEqualTo("leader transfer --yes -- n2");
        assertThat(line(new Action.TakeSnapshot(null), false))
                .isEqualTo("snapshot take --all --yes");
        assertThat(line(new Action.TakeSnapshot("n2"), true))
                .isEqualTo("snapshot take --node n2 --dry-run");
        assertThat(line(new Action.Add("n4", "h:1", true), true))
                .isEqualTo("member add --learner --dry-run -- n4 h:1");
        assertThat(line(new Action.Add("n4", "h:1", false), false))
                .isEqualTo("member add --yes -- n4 h:1");
        assertThat(line(new Action.Undo(7), true)).isEqualTo("undo --index 7 --dry-run");
        assertThat(line(new Action.Remove("n4"), false)).isEqualTo("member remove --yes -- n4");
        assertThat(line(new Action.Replace("n3", "n4", "h:1"), false))
                .isEqualTo("member replace --yes -- n3 n4 h:1");
    }

    private static String line(Action action, boolean planned) {
        return String.join(" ", VerbActionRunner.words(action, planned))
                .replace(" -o table --color never", "");
    }

    @Test
    void readonlyDashboardRunsOnlyDoctor() throws InterruptedException {
        try (VerbActionRunner actions = actions(Duration.ofMinutes(1))) {
            ActionRunner readonly = new DashboardRunner.ReportsOnly(actions);
            readonly.plan(new Action.Doctor());
            assertThat(answer().action()).isEqualTo(new Action.Doctor());
            Action remove = new Action.Remove("n3");
            assertThatIllegalStateException().isThrownBy(() -> readonly.plan(remove));
            assertThatIllegalStateException().isThrownBy(() -> readonly.perform(remove));
        }
    }
}
