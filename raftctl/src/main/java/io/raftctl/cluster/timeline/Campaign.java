package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A candidate's effort to be elected, while it is in progress: what the candidate asks for, and how
 * each voter has answered. The dashboard and {@code raftctl elections watch} both print the
 * sentences of this class. The facts come from the candidate's <i>journal</i>, its local list of
 * events such as votes.
 *
 * @param term the term that the candidate wants to lead
 * @param preVote whether the candidate is still asking for pre-votes, and not yet for real votes
 * @param attempt the number of the latest round of requests that the journal has recorded, counted
 *     from 1, or 0 if it has recorded none
 * @param answers one answer for each voter, with the candidate's own first
 */
public record Campaign(
        String candidate, long term, boolean preVote, long attempt, List<Ballot> answers) {
    /**
     * The last attempt up to which a candidate records every attempt to be elected in its journal.
     * Afterwards it records only the 8th, the 16th and so on, so the journal no longer shows
     * exactly how many attempts it has made.
     */
    static final int LAST_COUNTED_ATTEMPT = 4;

    /**
     * One voter's answer to the candidate. If the voter has not answered, {@code granted} is false
     * and {@code refusal} is null.
     *
     * @param refusal why the voter refused, as a code such as {@code log_behind}, or null if it has
     *     not refused
     */
    public record Ballot(
            String voter, boolean granted, @Nullable String refusal) {
        public boolean isMissing() {
            return !granted && refusal == null;
        }
    }

    public Campaign {
        answers = List.copyOf(answers);
    }

    /**
     * Builds a campaign from the events that the candidate has recorded in its journal.
     *
     * <p>To save space, a journal leaves out most repeated attempts and answers. But between any
     * two recorded attempts, it has at least one answer from every voter that kept answering. So
     * this method uses each voter's latest answer since the second-to-last recorded attempt. A
     * voter that has no answer in that period counts as not answering.
     */
    public static Campaign of(
            String candidate,
            long term,
            boolean preVote,
            Collection<String> voters,
            List<NodeEvent> events) {
        EventType asked = preVote ? EventType.PREVOTE_REQUESTED : EventType.VOTE_REQUESTED;
        EventType answered = preVote ? EventType.PREVOTE : EventType.VOTE;
        Map<String, Ballot> earlier = new HashMap<>();
        Map<String, Ballot> latest = new HashMap<>();
        long attempt = 0;
        for (NodeEvent e : events) {
            if (!e.node().equals(candidate) || e.term() != term) {
                continue;
            }
            String voter = e.voter();
            if (e.is(asked)) {
                attempt = e.times();
                earlier = attempt == 1 ? new HashMap<>() : latest;
                latest = new HashMap<>();
            } else if (e.is(answered) && candidate.equals(e.candidate()) && voter != null) {
                latest.put(voter, new Ballot(voter, e.isGranted(), e.reason()));
            }
        }
        earlier.putAll(latest);
        List<Ballot> answers = new ArrayList<>();
        for (String voter : new TreeSet<>(voters)) {
            if (voter.equals(candidate)) {
                answers.add(0, new Ballot(voter, true, null));
            } else {
                answers.add(earlier.getOrDefault(voter, new Ballot(voter, false, null)));
            }
        }
        return new Campaign(candidate, term, preVote, attempt, answers);
    }

    /**
     * Returns a copy in which the voters that the candidate can no longer reach count as not having
     * answered.
     */
    public Campaign without(Predicate<String> unreachable) {
        List<Ballot> current = answers.stream()
                .map(each ->
                        unreachable.test(each.voter) ? new Ballot(each.voter, false, null) : each)
                .toList();
        return new Campaign(candidate, term, preVote, attempt, current);
    }

    /** Returns text such as "n3 asks for pre-votes for term 6". */
    public String request() {
        return candidate + " asks for " + (preVote ? "pre-votes" : "votes") + " for term " + term;
    }

    /**
     * Returns the {@link #request} with the number of the attempt, such as "n3 asks for pre-votes
     * for term 6: attempt 8". Use it when the attempt has just been recorded, so that the number is
     * exact.
     */
    public String headline() {
        return request() + (attempt == 0 ? "" : ": attempt " + attempt);
    }

    /**
     * Returns the {@link #headline}, followed by "or later" if the candidate may have made further
     * attempts that its journal does not record. Use it when the journal is read some time after
     * the attempt.
     */
    public String headlineSoFar() {
        return headline() + (attempt >= LAST_COUNTED_ATTEMPT ? " or later" : "");
    }

    /**
     * Returns a voter's answer in words: "yes", "yes (itself)" for the candidate's own vote, "no
     * answer", or "no" followed by the reason.
     */
    public String words(Ballot answer) {
        if (answer.granted) {
            return answer.voter.equals(candidate) ? "yes (itself)" : "yes";
        }
        return answer.refusal == null ? "no answer" : "no: " + EventText.refusal(answer.refusal);
    }

    /**
     * Returns sentences that say how many of the necessary votes the candidate has and, if it has
     * too few, what the operator can do. An example is "It has 1 of the 2 votes that it needs.
     * Start n2 or n3."
     *
     * @param running tests whether the process of the voter with a given id is known to be running
     */
    public String missing(Predicate<String> running) {
        int needed = Voters.majority(answers.size());
        long granted = answers.stream().filter(Ballot::granted).count();
        if (granted >= needed) {
            return "It has the " + Phrases.count(needed, "vote") + " that it needs.";
        }
        String count = "It has " + granted + " of the " + needed + " votes that it needs. ";
        List<String> silent =
                answers.stream().filter(Ballot::isMissing).map(Ballot::voter).toList();
        int absent = needed - (answers.size() - silent.size());
        if (absent <= 0) {
            boolean led = answers.stream().anyMatch(each -> "leader_alive".equals(each.refusal));
            boolean behind = answers.stream().anyMatch(each -> "log_behind".equals(each.refusal));
            return count
                    + (led
                            ? "Check its link to the leader."
                            : behind ? "A node with a newer log can win." : "It will try again.");
        }
        List<String> stopped = silent.stream().filter(running.negate()).toList();
        int toStart = absent - (silent.size() - stopped.size());
        return count
                + (toStart > 0
                        ? "Start " + some(toStart, stopped) + "."
                        : "Check its links to "
                                + Phrases.and(silent.stream().filter(running).toList()) + ".");
    }

    private static String some(int count, List<String> nodes) {
        if (count == nodes.size()) {
            return Phrases.and(nodes);
        }
        return count == 1 ? Phrases.or(nodes) : count + " of " + Phrases.and(nodes);
    }
}
