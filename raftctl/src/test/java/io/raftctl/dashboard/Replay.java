package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.TextRenderer;
import io.raftctl.dashboard.ui.Dashboard;
import io.raftctl.dashboard.ui.FakeActionRunner;
import io.raftctl.house.Sources;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DynamicTest;

/** Plays {@link RecordedScenes} on a dashboard, and compares its screens with golden files. */
final class Replay {
    static final int[][] SIZES = {{60, 15}, {80, 24}, {120, 40}};

    final FakeActionRunner actions = new FakeActionRunner();
    final FakeKeyReader keys = new FakeKeyReader();
    final RecordedScenes index;
    final Dashboard dashboard;
    private final String name;
    private final List<Poll> polls;
    private int played;

    Replay(String name) throws IOException {
        this(name, true);
    }

    Replay(String name, boolean color) throws IOException {
        this.name = name;
        index = RecordedScenes.load(name);
        polls = RecordedScenes.polls(name);
        dashboard = new Dashboard(
                new DashboardOptions(false, false, color, null, 1000, null), actions, keys, null);
    }

    Replay until(String scene) {
        return until(scene, 0);
    }

    /** Stops some polls before a scene. */
    Replay until(String scene, int before) {
        int end = Objects.requireNonNull(index.scenes().get(scene)) - before;
        polls.subList(played, end).forEach(poll -> dashboard.on(new UiEvent.Polled(poll)));
        played = end;
        return this;
    }

    Replay type(String keys) {
        for (int i = 0; i < keys.length(); i++) {
            char key = keys.charAt(i);
            dashboard.on(new UiEvent.Pressed(
                    switch (key) {
                        case '\t' -> new KeyStroke(KeyType.Tab);
                        case '\n' -> new KeyStroke(KeyType.Enter);
                        default -> new KeyStroke(key, false, false);
                    }));
            this.keys.answer(dashboard::on);
        }
        return this;
    }

    String screen(int columns, int rows) {
        return TextRenderer.of(dashboard, columns, rows, false);
    }

    /** Returns the screen in all {@link #SIZES}. */
    String screens() {
        StringBuilder screens = new StringBuilder();
        for (int[] size : SIZES) {
            screens.append("# " + size[0] + "x" + size[1] + "\n").append(screen(size[0], size[1]));
        }
        return screens.toString();
    }

    /** Returns a test that compares {@code text} with a file beside the recording. */
    DynamicTest golden(String file, String text) {
        return golden(RecordedScenes.directory(name).resolve(file + ".txt"), text);
    }

    /** With {@code -Dupdate}, the test first rewrites the file. */
    static DynamicTest golden(Path file, String text) {
        return DynamicTest.dynamicTest(Sources.ROOT.relativize(file).toString(), () -> {
            if (TestRun.updates()) {
                Files.writeString(file, text);
            }
            assertThat(text).as("%s; -Dupdate rewrites it", file).isEqualTo(Files.readString(file));
        });
    }
}
