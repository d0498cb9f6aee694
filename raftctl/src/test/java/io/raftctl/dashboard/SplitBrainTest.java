package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Draws the Overview and the Log view from the recording of {@link SplitBrainRecorderIT}, and
 * leaves pictures of them in {@code target/screens/split-brain}.
 */
class SplitBrainTest {
    private static final String NAME = "split-brain";

    @TestFactory
    List<DynamicTest> screensMatchGoldenFiles() throws IOException {
        List<DynamicTest> checks = new ArrayList<>();
        for (String scene : RecordedScenes.load(NAME).scenes().keySet()) {
            Replay colored = new Replay(NAME).until(scene);
            Replay plain = new Replay(NAME, false).until(scene);
            for (String key : List.of("1", "4")) {
                String name = scene + (key.equals("1") ? "-overview" : "-log");
                checks.add(colored.golden(name, colored.type(key).screens()));
                draw(colored, name + "-dark", SvgScreen.Theme.DARK);
                draw(colored, name + "-light", SvgScreen.Theme.LIGHT);
                draw(plain.type(key), name + "-plain", SvgScreen.Theme.DARK);
            }
        }
        Replay fork = new Replay(NAME).until("split").type("f");
        checks.add(fork.golden("split-fork", fork.screens()));
        checks.add(Replay.golden(Sources.ROOT.resolve("raftctl/docs/split-brain.svg"), movie()));
        return checks;
    }

    /** Returns the README's moving picture. */
    private static String movie() throws IOException {
        SvgMovie movie = new SvgMovie();
        Replay replay = new Replay(NAME);
        movie.add(frame(replay.until("two-leaders", 8)), 1);
        movie.add(frame(replay.until("two-leaders", 6)), 2);
        movie.add(frame(replay.until("two-leaders", 1)), 1);
        movie.add(frame(replay.until("two-leaders")), 4);
        // The recording keeps the logs only at its scenes.
        movie.add(frame(replay.type("f")), 3);
        movie.add(frame(replay.until("split").type("f")), 3);
        movie.add(frame(replay.until("healed")), 3);
        movie.add(frame(replay.type("1")), 5);
        return movie.document();
    }

    private static String frame(Replay replay) {
        return SvgScreen.of(replay.dashboard, 100, 26, SvgScreen.Theme.DARK);
    }

    private static void draw(Replay replay, String name, SvgScreen.Theme theme) throws IOException {
        Path pictures =
                Files.createDirectories(Sources.ROOT.resolve("raftctl/target/screens/" + NAME));
        for (int[] size : Replay.SIZES) {
            Files.writeString(
                    pictures.resolve(name + "-" + size[0] + ".svg"),
                    SvgScreen.of(replay.dashboard, size[0], size[1], theme));
        }
    }

    @Test
    void overviewTellsTheHealingInEverySize() throws IOException {
        Replay replay = new Replay(NAME, false).until("healed");
        for (int[] size : Replay.SIZES) {
            assertThat(replay.screen(size[0], size[1]))
                    .contains("The split has healed", "n1 and n2 dropped 2 uncommitted entries");
        }
    }

    @Test
    void forkShowsInEverySizeUntilItHeals() throws IOException {
        Replay replay = new Replay(NAME, false);
        for (String scene : List.of("two-leaders", "split")) {
            replay.until(scene).type("f");
            for (int[] size : Replay.SIZES) {
                assertThat(replay.screen(size[0], size[1]))
                        .contains("Logs fork at index")
                        .containsPattern("n2 .*t\\d≠+ ")
                        .containsPattern("▸.*≠ +≠ +✓ +✓ +✓");
            }
        }
        assertThat(replay.type("\n").screen(120, 40)).contains("put split/old");
        assertThat(replay.type("\n").until("healed").screen(80, 24))
                .doesNotContain("fork", "conflict");
    }
}
