package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.LeaderChange.Refusal;
import io.raftd.names.EventType;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the full explanation of an election, such as "n2 won term 2 in 213 ms with the votes of n2
 * and n3, after n1 was silent for 1.4 s".
 */
final class ElectionSentence {
    /**
     * The sentence also mentions the terms just before the election that had no known leader. Up to
     * this many are described one by one. More are given as a range, such as "terms 3 to 9".
     */
    private static final int MAX_LISTED_TERMS = 3;

    private final TermEvents term;
    private final String leader;
    private final StringBuilder text = new StringBuilder();

    ElectionSentence(WonElection election, String cause) {
        term = election.events();
        leader = election.leader();
        text.append(leader).append(" won term ").append(term.number);
        if (election.electionMs() != null) {
            text.append(" in ").append(Phrases.duration(election.electionMs()));
        }
        text.append(votes(election.votes())).append(", ").append(cause);
        for (Refusal refusal : election.refusals()) {
            text.append("; ").append(refusal.voter()).append(" refused: ").append(why(refusal));
        }
    }

    /**
     * Returns the clause that names the nodes that voted for the winner, such as " with the votes
     * of n2 and n3". The complete list is only in the event in which the winner announces its
     * victory. If no node has supplied that event, the list may be incomplete, and the clause says
     * "at least".
     */
    private String votes(List<String> votes) {
        if (votes.isEmpty()) {
            return " (votes unknown)";
        }
        String named = (term.result() == null ? "at least " : "") + Phrases.and(votes);
        return votes.equals(List.of(leader)) ? " with its own vote" : " with the votes of " + named;
    }

    private String why(Refusal refusal) {
        return switch (refusal.reason()) {
            case "already_voted" -> "it had voted for " + chosenBy(refusal.voter());
            case "leader_alive" -> "it still heard from " + heardBy(refusal.voter());
            default -> EventText.refusal(refusal.reason());
        };
    }

    private String chosenBy(String voter) {
        NodeEvent vote = term.first(e -> e.is(EventType.VOTE)
                && voter.equals(e.voter())
                && e.isGranted()
                && !leader.equals(e.candidate()));
        String chosen = vote == null ? null : vote.candidate();
        if (chosen == null && term.candidates().contains(voter)) {
            return "itself";
        }
        return chosen == null ? "another node" : chosen;
    }

    private String heardBy(String voter) {
        NodeEvent vote = term.last(e -> e.node().equals(voter)
                && leader.equals(e.candidate())
                && "leader_alive".equals(e.reason()));
        String heard = vote == null ? null : vote.leader();
        return heard == null ? "a leader" : heard;
    }

    /**
     * Appends a remark on the terms from {@code first} up to just before the winner's term, none of
     * which has a known leader. An example is "; nobody won term 3, in which n1 asked for votes".
     *
     * @param known the events that the nodes have recorded, by term
     * @param coverage tells whether those events are complete enough to be sure that a term had no
     *     leader
     */
    void between(long first, NavigableMap<Long, TermEvents> known, JournalCoverage coverage) {
        if (term.number - first > MAX_LISTED_TERMS) {
            text.append("; terms ").append(first).append(" to ").append(term.number - 1);
            text.append(" had no known leader");
        } else {
            for (long number = first; number < term.number; number++) {
                boolean sure = coverage.nobodyLed(number);
                text.append("; ").append(lost(number, known.get(number), sure));
            }
        }
    }

    private static String lost(long number, @Nullable TermEvents lost, boolean sure) {
        Set<String> stood = lost == null ? Set.of() : lost.candidates();
        return (sure ? "nobody won term " : "nobody is known to have won term ")
                + number
                + (stood.isEmpty() ? "" : ", in which " + Phrases.and(stood) + " asked for votes");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
