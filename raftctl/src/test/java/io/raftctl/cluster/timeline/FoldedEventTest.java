package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which events fold into one line, and what that line says. */
class FoldedEventTest {
    private final JournalFixture journals = new JournalFixture();

    private void slow(String step, int count, int totalUs) {
        journals.event(
                "n2",
                "slow_write",
                5,
                "step",
                step,
                "stepNode",
                "n3",
                "count",
                count,
                "totalUs",
                totalUs);
    }

    private List<String> lines() {
        return FoldedEvent.of(journals.all()).stream()
                .map(FoldedEvent::sentence)
                .toList();
    }

    @Test
    void slowWritesOfOneCauseFoldAtTheTimeOfTheLast() {
        slow("fsync", 1, 180_000);
        slow("network", 1, 110_000);
        journals.pause(20_000).event("n2", "stopping", 5);
        slow("fsync", 40, 150_000);
        assertThat(lines())
                .containsExactly(
                        "a slow write, 110 ms: network to n3",
                        "stopped on request",
                        "41 slow writes in 20 s, at most 180 ms: fsync on n3");
    }

    @Test
    void foldsOnlyRepeatingTypesOfTheSameNodeAndTerm() {
        journals.event("n1", "snapshot_taken", 1, "index", 5)
                .event("n1", "snapshot_taken", 1, "index", 6);
        journals.event("n2", "snapshot_taken", 1, "index", 7)
                .event("n1", "snapshot_taken", 2, "index", 8);
        journals.event("n1", "started", 2).event("n1", "started", 2);
        assertThat(lines())
                .containsExactly(
                        "took a snapshot up to index 6 (2 times)",
                        "took a snapshot up to index 7",
                        "took a snapshot up to index 8",
                        "started",
                        "started");
    }
}
