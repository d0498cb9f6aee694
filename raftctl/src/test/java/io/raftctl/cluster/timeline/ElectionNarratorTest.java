package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the sentences about elections in progress. */
class ElectionNarratorTest {
    private final JournalFixture journals = new JournalFixture();

    ElectionNarratorTest() {
        journals.event("n1", "config_changed", 0, "index", 1, "voters", List.of("n1", "n2", "n3"))
                .firstTerm();
    }

    private void asks(int attempt) {
        journals.event("n3", "prevote_requested", 2, "candidate", "n3", "times", attempt);
    }

    private void answers(String voter, @Nullable String refusal) {
        journals.event(
                "n3",
                "prevote",
                2,
                "candidate",
                "n3",
                "voter",
                voter,
                "granted",
                refusal == null,
                "reason",
                refusal);
    }

    /**
     * Returns the lines that the narrator prints, without the passage for the cluster's first
     * election. {@code running} lists the nodes whose processes are known to be running.
     */
    private List<String> story(String... running) {
        return new ElectionNarrator()
                .next(EventOrder.ordered(journals.all()), List.of(running)::contains).stream()
                        .skip(1)
                        .flatMap(passage -> Stream.concat(
                                Stream.of(passage.sentence()), passage.details().stream()))
                        .toList();
    }

    @Test
    void quickElectionTakesAFewLines() {
        journals.silence("n3", 1, "n1", 1400);
        asks(1);
        answers("n2", null);
        journals.campaigns("n3", 2, false).vote("n2", "n3", 2, null).wins("n3", 2, 9, "n2", "n3");
        journals.follows("n2", "n3", 2).learns("n2", "n3", 2, 1);
        assertThat(story("n2", "n3"))
                .containsExactly(
                        "n3 asks for pre-votes for term 2: attempt 1",
                        "n3 won term 2 in 9 ms with the votes of n2 and n3,"
                                + " after n1 was silent for 1.4 s",
                        "No leader for 1.4 s.");
    }

    @Test
    void failingElectionRepeatsTheAnswersOnlyWhenTheyChange() {
        asks(1);
        answers("n2", "leader_alive");
        asks(2);
        answers("n2", "leader_alive");
        IntStream.of(3, 4, 8).forEach(this::asks);
        assertThat(story("n3"))
                .containsExactly(
                        "n3 asks for pre-votes for term 2: attempt 1",
                        "n3 asks for pre-votes for term 2: attempt 2",
                        "n3  yes (itself)",
                        "n1  no answer",
                        "n2  no: it still had a leader",
                        "It has 1 of the 2 votes that it needs. Check its link to the leader.",
                        "n3 asks for pre-votes for term 2: attempt 4",
                        "n3  yes (itself)",
                        "n1  no answer",
                        "n2  no answer",
                        "It has 1 of the 2 votes that it needs. Start n1 or n2.",
                        "n3 asks for pre-votes for term 2: attempt 8");
    }

    @Test
    void adviceDependsOnWhichSilentVotersRun() {
        asks(1);
        Campaign campaign =
                Campaign.of("n3", 2, true, List.of("n1", "n2", "n3", "n4", "n5"), journals.all());
        assertThat(campaign.missing(node -> false)).endsWith("Start 2 of n1, n2, n4 and n5.");
        assertThat(campaign.missing("n1"::equals)).endsWith("Start n2, n4 or n5.");
        assertThat(campaign.missing(List.of("n1", "n2")::contains))
                .endsWith("Check its links to n1 and n2.");
    }

    @Test
    void answersOfVotersWithUnequalNamesLineUp() {
        List<String> voters = List.of("a", "n3", "node-frankfurt-2");
        journals.event("n1", "config_changed", 1, "index", 2, "voters", voters);
        asks(1);
        asks(2);
        assertThat(story("n3"))
                .contains("a                 no answer", "node-frankfurt-2  no answer");
    }
}
