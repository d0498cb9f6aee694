package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Draws every view from the recordings of {@link SceneRecorderIT}. Each golden file holds one
 * scene, with all views but Keys in three sizes.
 */
class ScenesTest {
    private static final Path PICTURE = Sources.ROOT.resolve("raftctl/docs/dashboard.svg");
    private static final List<String> VIEWS = List.of("1", "2", "3", "4", "5", "6", "7", "9", "0");

    @TestFactory
    List<DynamicTest> screensMatchGoldenFiles() throws IOException {
        List<DynamicTest> checks = new ArrayList<>();
        for (String recording : List.of("three", "seven")) {
            checks.addAll(screens(recording));
        }
        Replay replay = new Replay("three").until("healthy");
        String tree = replay.type("8\n").screens();
        checks.add(replay.golden("keys", tree + replay.type("G\n").screens()));
        drawPictures(replay, "keys");
        return checks;
    }

    /**
     * Leaves a picture of the screen, small and large, dark and light, in {@code target/screens}.
     */
    private static void drawPictures(Replay replay, String name) throws IOException {
        Path pictures = Files.createDirectories(Sources.ROOT.resolve("raftctl/target/screens"));
        for (SvgScreen.Theme theme : SvgScreen.Theme.values()) {
            String file = (name + "-" + theme).toLowerCase(Locale.ROOT);
            Files.writeString(
                    pictures.resolve(file + ".svg"),
                    SvgScreen.of(replay.dashboard, 120, 40, theme));
            Files.writeString(
                    pictures.resolve(file + "-80.svg"),
                    SvgScreen.of(replay.dashboard, 80, 24, theme));
        }
    }

    static List<DynamicTest> screens(String recording) throws IOException {
        List<DynamicTest> checks = new ArrayList<>();
        Replay replay = new Replay(recording);
        for (String scene : replay.index.scenes().keySet()) {
            replay.until(scene);
            StringBuilder screens = new StringBuilder();
            for (String view : VIEWS) {
                screens.append(replay.type(view).screens());
                drawPictures(replay, recording + "-" + scene + "-" + view);
            }
            checks.add(replay.golden(scene, screens.toString()));
            if (recording.equals("three") && scene.equals("healthy")) {
                checks.add(Replay.golden(
                        PICTURE,
                        SvgScreen.of(replay.type("1").dashboard, 120, 36, SvgScreen.Theme.DARK)));
            }
        }
        return checks;
    }

    @Test
    void noViewLeavesAThirdOfALargeWindowEmpty() throws IOException {
        Replay replay = new Replay("three");
        for (String scene : replay.index.scenes().keySet()) {
            replay.until(scene);
            for (String view : VIEWS) {
                String screen = replay.type(view).screen(120, 40);
                assertThat(screen.lines().filter(line -> line.matches("[│ ]*")).count())
                        .as(screen)
                        .isLessThan(40 / 3);
            }
        }
    }

    @Test
    void standardWindowKeepsLanesAndChartsWhenANodeFails() throws IOException {
        assertThat(new Replay("three").until("node-dead").type("1").screen(80, 24))
                .contains("Problems", "Who led", "Writes per second", "Write latency");
    }

    @Test
    void failingElectionNamesEachVoterAndWhatIsMissing() throws IOException {
        assertThat(new Replay("three").until("no-quorum").type("2").screen(80, 24))
                .containsPattern("n3 asks for pre-votes for term \\d+: attempt \\d+,"
                        + " the next in \\d\\.\\d s")
                .contains("● n3  yes (itself)", "✖ n1  no answer for", "✖ n2  no answer for")
                .contains("It has 1 of the 2 votes that it needs. Start n1 or n2.")
                .containsPattern("n1 .*▇▒*✖·+ │")
                .containsPattern("n3 .*▒+ │");
    }

    @Test
    void cutOffCandidateIsToldToCheckItsLinks() throws IOException {
        Replay replay = new Replay("three").until("partition");
        assertThat(replay.type("2").screen(80, 24)).contains("Check its links to n1 and n2.");
        assertThat(replay.type("3").screen(80, 24)).containsPattern("n1 +· +● [\\d.]+ms +✖ lost");
    }

    @Test
    void longNamesStayApartInEveryViewAndSize() throws IOException {
        Replay replay = new Replay("seven").until("healthy");
        for (int[] size : Replay.SIZES) {
            for (String view : List.of("1", "2", "3", "6")) {
                assertThat(replay.type(view).screen(size[0], size[1]))
                        .contains("-01", "-02", "-03", "-04", "-05", "-06", "-07");
            }
        }
    }
}
