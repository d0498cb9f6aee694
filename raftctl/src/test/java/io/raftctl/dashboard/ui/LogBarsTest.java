package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the bars of the Log view, without colour. */
class LogBarsTest {
    private final PollFixture cluster = new PollFixture(3)
            .outline("n1", 900_000, 1, 2, 500_000, 2, 500_001, 3, 900_000, 3)
            .outline("n2", 899_999, 1, 2, 500_000, 2, 500_001, 3, 900_000, 3);

    private TestScreen screen() {
        return new TestScreen(TestScreen.plain(), new FakeActionRunner(), 80, 24)
                .on(cluster.poll());
    }

    @ParameterizedTest
    @ValueSource(longs = {500_001, 600_000, 999_999})
    void forkShowsWhateverItsLengthAndOneKeyGoesThere(long last) {
        cluster.outline("n3", 500_000, 1, 2, last, 2);
        assertThat(screen().type("4/nothing").press(KeyType.Enter).type("1f").text())
                .contains("Logs fork at index 500001", "▼500001")
                .containsPattern("n1 +t2▇+t3▇+ ")
                .containsPattern("n2 +t2▇+t3▇+▂ ")
                .containsPattern("n3 +t2▇+t2≠{3,} ")
                .containsPattern("▸ +500001 +3 +✓ +✓ +≠ .*conflict");
    }

    @Test
    void laggingIsNoFork() {
        cluster.outline("n3", 400_000, 1, 2, 400_000, 2);
        assertThat(screen().type("4f").text())
                .contains("No fork found")
                .doesNotContain("Logs fork")
                .containsPattern("n3 +t2▇+ ");
    }

    @Test
    void unreadTermsAreNotGuessed() {
        cluster.outline("n1", 700, 700, 3).outline("n2", 700, 700, 3).outline("n3", 10, 800, 2);
        assertThat(screen().type("4").text())
                .contains("Logs fork at or before index 700")
                .containsPattern("n1 +t\\?▇+t3▇");
    }

    @Test
    void showsSnapshotAndCompactedEntries() {
        cluster.outline("n3", 120, 120, 2)
                .status("n1")
                .setFirstIndex(200_000)
                .setSnapshotIndex(700_000)
                .setSnapshotTerm(3);
        assertThat(screen().type("4").text()).containsPattern("n1 +┈+t2▇+t3▇+◆▇+ ");
    }

    @Test
    void matchingLogsShareWhatWasReadOfThem() {
        cluster.outline("n3", 800_000, 800_000, 3);
        assertThat(screen().type("4").text()).containsPattern("n3 +t2▇+t3▇+ ");
    }

    @Test
    void entriesThatNoNodeHasTakeLittleSpace() {
        cluster.outline("n3", 900_000, 900_000, 3);
        List.of("n1", "n2", "n3").forEach(node -> cluster.status(node).setFirstIndex(890_000));
        assertThat(screen().type("4").text()).containsPattern("n1 +┈{1,10}t3▇+ ");
    }
}
