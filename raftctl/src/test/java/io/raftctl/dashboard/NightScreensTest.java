package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.TextRenderer;
import io.raftctl.dashboard.ui.Dashboard;
import io.raftctl.dashboard.ui.FakeActionRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Draws the dashboard from the recording of a real cluster, and compares the screens with golden
 * files. Each file has one screen in three sizes. Run with {@code -Dgolden.update=true} to rewrite
 * the files.
 */
class NightScreensTest {
    private static final int[][] SIZES = {{60, 15}, {80, 24}, {120, 40}};

    private final RecordedNight night;
    private final List<Poll> polls;
    private final FakeActionRunner actions = new FakeActionRunner();
    private final Dashboard dashboard =
            new Dashboard(new DashboardOptions(false, false, false, false, 1000), actions);
    private final List<DynamicTest> checks = new ArrayList<>();
    private int played;

    NightScreensTest() throws IOException {
        night = RecordedNight.load();
        try (RecordingReader recording = RecordingReader.open(
                new GZIPInputStream(Files.newInputStream(RecordedNight.RECORDING)), "night")) {
            polls = Stream.generate(recording::next).takeWhile(Objects::nonNull).toList();
        }
    }

    @TestFactory
    List<DynamicTest> screensMatchGoldenFiles() {
        for (String scene : List.of(
                "healthy",
                "follower-dead",
                "leader-lost",
                "no-quorum",
                "nobody-answers",
                "new-node",
                "disk-low")) {
            playUntil(scene);
            capture(scene);
        }
        type("GT");
        act("transfer", RecordedNight.TRANSFER, "\t\n");
        playUntil("healthy-again");
        for (String view : List.of("elections", "network", "log", "events", "speed")) {
            type("\t");
            capture(view);
        }
        type("1g\n");
        capture("one-node");
        type("\nR");
        act("remove", RecordedNight.REMOVE, "n2\t\t\n");
        assertThat(actions.performed).containsExactly(RecordedNight.TRANSFER, RecordedNight.REMOVE);
        return checks;
    }

    /**
     * Captures the plan and the result of the action whose dialog is open, and closes the dialog.
     */
    private void act(String scene, Action action, String confirmation) {
        answer(scene + "-plan", action, true);
        capture(scene + "-plan");
        type(confirmation);
        answer(scene, action, false);
        playUntil(scene);
        capture(scene + "-result");
        type("\n");
    }

    private void answer(String scene, Action action, boolean planned) {
        List<String> output = Objects.requireNonNull(night.outputs().get(scene));
        dashboard.on(new UiEvent.Answered(new ActionRunner.Answer(action, planned, 0, output)));
    }

    private void playUntil(String scene) {
        int end = Objects.requireNonNull(night.scenes().get(scene));
        polls.subList(played, end).forEach(poll -> dashboard.on(new UiEvent.Polled(poll)));
        played = end;
    }

    private void type(String keys) {
        keys.chars()
                .forEach(key -> dashboard.on(new UiEvent.Pressed(
                        switch (key) {
                            case '\t' -> new KeyStroke(KeyType.Tab);
                            case '\n' -> new KeyStroke(KeyType.Enter);
                            default -> new KeyStroke((char) key, false, false);
                        })));
    }

    private void capture(String name) {
        StringBuilder screens = new StringBuilder();
        for (int[] size : SIZES) {
            screens.append("# " + size[0] + "x" + size[1] + "\n")
                    .append(TextRenderer.of(dashboard, size[0], size[1], false));
        }
        Path file = RecordedNight.DIRECTORY.resolve(name + ".txt");
        checks.add(dynamicTest(name, () -> {
            if (Boolean.getBoolean("golden.update")) {
                Files.writeString(file, screens);
            }
            assertThat(screens.toString()).as("%s", file).isEqualTo(Files.readString(file));
        }));
    }
}
