package io.raftctl.events.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the short description of a leader change, including the time without a leader. */
class LeaderChangeTextTest {
    private final JournalFixture journals = new JournalFixture().firstTerm();

    private List<String> sentences() {
        return ElectionHistory.withLosses(journals.all()).stream()
                .map(LeaderChangeText::sentence)
                .toList();
    }

    private JournalFixture loseQuorum() {
        return journals.event("n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost");
    }

    private JournalFixture campaign(long silentMs) {
        return journals.event("n2", "vote_requested", 2, "leader", "n1", "silentMs", silentMs);
    }

    @Test
    void clockSkewDoesNotLengthenTransfer() {
        journals.skew("n2", 5000)
                .campaigns("n2", 2, true)
                .event("n1", "stepped_down", 1, "reason", "handed_over")
                .wins("n2", 2, 11, "n1", "n2");
        assertThat(sentences())
                .containsExactly(
                        "n1 won the first election",
                        "n2 took over from n1 on request. No leader for 11 ms.");
    }

    @Test
    void outageStartsAtLastContactOfAnyVoter() {
        journals.silence("n2", 1, "n1", 1000).pause(60_000);
        campaign(61_000).cast("n3", "n2", 2, null, "n1", 278, false).wins("n2", 2, 2, "n2", "n3");
        assertThat(sentences())
                .endsWith("n2 replaced n1, which stopped answering. No leader for 280 ms.");
    }

    @Test
    void lostQuorumLastsUntilVoterComesBack() {
        loseQuorum();
        assertThat(sentences()).endsWith("n1 stepped down: it lost its quorum");
        journals.pause(1_239_000).campaigns("n1", 2, false).wins("n1", 2, 2, "n1", "n3");
        assertThat(sentences())
                .hasSize(3)
                .endsWith("n1 was elected when n3 came back. No leader for 20m39s.");
    }

    @Test
    void isolatedLeaderIsDescribedAsReplacedAfterLosingQuorum() {
        loseQuorum().campaigns("n2", 2, false).wins("n2", 2, 2, "n2", "n3");
        assertThat(sentences())
                .endsWith("n2 replaced n1, which lost its quorum. No leader for 2 ms.");
    }

    @Test
    void lateStepDownOfFrozenLeaderIsNotListed() {
        campaign(1000).wins("n2", 2, 2, "n2", "n3");
        loseQuorum();
        assertThat(sentences()).hasSize(2);
    }
}
