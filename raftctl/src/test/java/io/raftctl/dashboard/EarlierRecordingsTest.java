package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.UiEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays what earlier releases of raftctl recorded from nodes of their own time. */
class EarlierRecordingsTest {
    private static final Action TRANSFER = new Action.TransferLeadership("n4");
    private static final Action REMOVE = new Action.Remove("n2");

    private final List<DynamicTest> checks = new ArrayList<>();

    /**
     * The recording "night" is a night on call: failures, a new node, and two changes by dialog.
     */
    @TestFactory
    List<DynamicTest> nightMatchesGoldenFiles() throws IOException {
        Replay night = new Replay("night");
        for (String scene : List.of(
                "healthy",
                "follower-dead",
                "leader-lost",
                "no-quorum",
                "nobody-answers",
                "new-node",
                "disk-low")) {
            capture(night.until(scene), scene);
        }
        act(night.type("GT"), "transfer", TRANSFER, "\t\n");
        night.until("healthy-again");
        for (String view : List.of("elections", "network", "log", "events", "speed")) {
            capture(night.type("\t"), view);
        }
        capture(night.type("1g\n"), "one-node");
        act(night.type("\nR"), "remove", REMOVE, "n2\n\n");
        assertThat(night.actions.performed).containsExactly(TRANSFER, REMOVE);
        return checks;
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-release", "second-release"})
    void showsFailingElectionAndNoInventedValues(String release) throws IOException {
        Replay replay = new Replay(release).until("healthy");
        assertThat(replay.screen(120, 40))
                .startsWith("● HEALTHY")
                .containsPattern("Write latency, p99 ─+ - ─");
        assertThat(replay.type("3").screen(120, 40)).containsPattern("n1 +· +● - +● -");
        assertThat(replay.until("no-quorum").type("2").screen(80, 24))
                .startsWith("✖ UNAVAILABLE")
                .contains("n3 asks for pre-votes for term", "Start n1 or n2.")
                .doesNotContain("the next in");
    }

    @Test
    void showsWhatNodesOfVersionOneCannotTell() throws IOException {
        Replay replay = new Replay("third-release").until("healthy");
        assertThat(replay.type("6").screen(120, 40))
                .containsPattern("Requests per second ─+ \\d+ ─");
        assertThat(replay.type("9").screen(80, 24)).contains("Cannot list the clients");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-release", "second-release", "third-release"})
    void snapshotsViewHasWhatWasRecorded(String release) throws IOException {
        assertThat(new Replay(release).until("healthy").type("0").screen(80, 24))
                .contains("[0 Snapshots]", "No backup is recorded")
                .containsPattern("n1 +(none|\\d+) +- +- +[\\d,]+ ");
    }

    /** Captures the plan and the result of the action whose dialog is open, and closes it. */
    private void act(Replay replay, String scene, Action action, String confirmation) {
        answer(replay, scene + "-plan", action, true);
        capture(replay, scene + "-plan");
        answer(replay.type(confirmation), scene, action, false);
        capture(replay.until(scene), scene + "-result");
        replay.type("\n");
    }

    private static void answer(Replay replay, String scene, Action action, boolean planned) {
        List<String> output = Objects.requireNonNull(replay.index.outputs().get(scene));
        replay.dashboard.on(new UiEvent.Answered(
                new ActionRunner.Answer(action, planned, 0, output, List.of(), null, null)));
    }

    private void capture(Replay replay, String name) {
        checks.add(replay.golden(name, replay.screens()));
    }
}
