package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the short description of a leader change, including the time without a leader. */
class LeaderChangeTest {
    private final JournalFixture journals = new JournalFixture().firstTerm();

    private List<String> rows() {
        return ElectionHistory.read(journals.all()).changes().stream()
                .map(change -> String.join(
                        ", ", change.leaderText(), change.why(), change.leaderlessText()))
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
        assertThat(rows()).containsExactly("n1, first election, -", "n2, n1 handed over, 11 ms");
    }

    @Test
    void leaderWhoseSuccessorLostIsNotCalledSilent() {
        journals.event("n1", "transfer_started", 1, "target", "n2", "diskStalled", true)
                .campaigns("n2", 2, true)
                .event("n1", "stepped_down", 1, "reason", "handed_over", "to", "n2")
                .pause(1500)
                .silence("n3", 2, "n1", 1500)
                .campaigns("n3", 3, false)
                .vote("n1", "n3", 3, null)
                .wins("n3", 3, 2, "n1", "n3");
        assertThat(rows()).last().asString().startsWith("n3, n1's transfer failed (disk stalled),");
    }

    @Test
    void outageStartsAtLastContactOfAnyVoter() {
        journals.silence("n2", 1, "n1", 1000).pause(60_000);
        campaign(61_000).cast("n3", "n2", 2, null, "n1", 278, false).wins("n2", 2, 2, "n2", "n3");
        assertThat(rows()).endsWith("n2, n1 stopped answering, 280 ms");
    }

    @Test
    void lostQuorumLastsUntilVoterComesBack() {
        loseQuorum();
        assertThat(rows()).endsWith("none, n2 and n3 were silent: no quorum, -");
        journals.pause(1_239_000).campaigns("n1", 2, false).wins("n1", 2, 2, "n1", "n3");
        assertThat(rows()).hasSize(3).endsWith("n1, n3 came back, 20m39s");
    }

    @Test
    void isolatedLeaderDoesNotBlameTheMajority() {
        loseQuorum().campaigns("n2", 2, false).wins("n2", 2, 2, "n2", "n3");
        assertThat(rows()).hasSize(2).endsWith("n2, n1 was cut off, 2 ms");
    }

    @Test
    void lateStepDownOfFrozenLeaderIsNotListed() {
        campaign(1000).wins("n2", 2, 2, "n2", "n3");
        loseQuorum();
        assertThat(rows()).hasSize(2);
    }

    @Test
    void transferFromAnUnknownLeaderIsNotDatedFromAnEarlierLoss() {
        journals.event("n1", "stopping", 1).pause(60_000).event("n1", "started", 1);
        journals.learns("n1", "n2", 5, 1000, "transfer", true);
        assertThat(rows()).endsWith("n2, the previous leader handed over, 213 ms");
        assertThat(ElectionHistory.read(journals.all()).outages()).isEmpty();
    }
}
