package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the description of the end of a network partition, in which a leader returns after the
 * other nodes have replaced it.
 */
class HealedSplitTest {
    private final JournalFixture journals = new JournalFixture()
            .firstTerm()
            .pause(60_000)
            .event("n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
            .event("n1", "stepped_down", 1, "reason", "quorum_lost")
            .silence("n2", 1, "n1", 1200)
            .campaigns("n2", 2, false)
            .wins("n2", 2, 3, "n2", "n3");

    private List<String> told() {
        return ElectionHistory.read(journals.all()).healedSplits().stream()
                .map(HealedSplit::detail)
                .toList();
    }

    private JournalFixture heals() {
        return journals.pause(12_000).follows("n1", "n2", 2);
    }

    @Test
    void entriesAreCountedAsTheNodesDropThem() {
        assertThat(told()).isEmpty();
        heals();
        assertThat(told()).containsExactly("n1 stepped down");
        journals.event("n1", "log_truncated", 2, "from", 10, "to", 100);
        assertThat(told()).containsExactly("n1 stepped down, and dropped 91 uncommitted entries");
        journals.event("n4", "log_truncated", 2, "from", 10, "to", 99);
        assertThat(told())
                .containsExactly("n1 stepped down, n1 and n4 dropped up to 91 uncommitted entries");
    }

    @Test
    void snapshotHidesHowManyEntriesWereDropped() {
        heals().event("n1", "snapshot_installed", 2);
        assertThat(told()).containsExactly("n1 stepped down, a snapshot replaced its log");
    }

    @Test
    void snapshotAfterCatchingUpIsNotAttributedToTheSplit() {
        heals().learns("n1", "n2", 2, 12_000).event("n1", "snapshot_installed", 2);
        assertThat(told()).containsExactly("n1 stepped down, and dropped no entries");
    }

    @Test
    void followersThatReturnTogetherCountAsOneHealedSplit() {
        List<String> side = List.of("n3", "n4", "n5");
        side.forEach(node -> journals.follows(node, "n2", 2).event(node, "leader_changed", 2));
        journals.pause(12_000).event("n5", "started", 2);
        side.forEach(node -> journals.follows(node, "n2", 2));
        assertThat(told()).containsExactly("n3 and n4 found n2 still leading");
    }

    @Test
    void restartIsNoHealing() {
        journals.event("n1", "started", 1);
        heals();
        assertThat(told()).isEmpty();
    }

    @Test
    void leaderThatHearsOfItsSuccessorAtOnceWasNotSplitOff() {
        journals.follows("n1", "n2", 2);
        assertThat(told()).isEmpty();
    }
}
