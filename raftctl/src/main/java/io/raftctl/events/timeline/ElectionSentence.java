package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Refusal;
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
     * The maximum number of leaderless terms that are listed one by one. A longer run of such terms
     * is summarized as a range.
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
     * Returns the clause that names who voted for the winner. Only the event in which the winner
     * reports its election lists all votes. If no journal has that event, the clause says "at
     * least".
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
     * Appends the terms that have no known leader, and the candidates of each such term. These
     * terms start at {@code first} and end just before the new leader's term.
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
