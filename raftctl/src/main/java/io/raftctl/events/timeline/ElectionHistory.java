package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.LeaderChange.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reconstructs a cluster's leader changes from the events in its nodes' journals. */
public final class ElectionHistory {
    private final TreeMap<Long, TermEvents> terms = new TreeMap<>();

    private ElectionHistory(Collection<NodeEvent> events) {
        for (NodeEvent e : EventOrder.ordered(events)) {
            terms.computeIfAbsent(e.term(), TermEvents::new).add(e);
        }
    }

    /** Returns one change for each term with a known leader, in term order. */
    public static List<LeaderChange> of(Collection<NodeEvent> events) {
        ElectionHistory history = new ElectionHistory(events);
        List<LeaderChange> changes = new ArrayList<>();
        TermEvents before = null;
        for (TermEvents term : history.terms.values()) {
            NodeEvent leadership = term.leadership();
            String leader = term.leader();
            if (leadership != null && leader != null) {
                changes.add(history.change(before, term, leader, leadership));
                before = term;
            }
        }
        return changes;
    }

    private LeaderChange change(
            @Nullable TermEvents before, TermEvents term, String leader, NodeEvent leadership) {
        boolean won = leadership.equals(term.result());
        List<String> votes = won ? leadership.texts("votes") : votes(term, leader);
        Long electedMs = leadership.number("electedMs");
        List<Refusal> refusals = refusals(term, leader);
        Long electionMs = leadership.number("electionMs");
        ElectionCause reason = new CauseFinder(terms, before, term, leader).find();
        LeaderChangeText sentence = new LeaderChangeText(term, leader)
                .won(electionMs)
                .votes(votes, won)
                .reason(reason)
                .refusals(refusals);
        if (before != null || reason.cause() == Cause.FIRST_ELECTION) {
            sentence.between(before == null ? 1 : before.number + 1, terms);
        }
        return new LeaderChange(
                electedMs == null ? leadership.timeMs() : electedMs,
                term.number,
                leader,
                votes,
                refusals,
                reason.cause(),
                electionMs,
                sentence.toString());
    }

    /**
     * Returns the nodes known to have voted for the leader, including the leader itself. Used when
     * the leader's own report of the election is missing.
     */
    private static List<String> votes(TermEvents term, String leader) {
        Set<String> voters = new TreeSet<>();
        for (NodeEvent vote : term.votes(leader)) {
            String voter = vote.text("voter");
            if (vote.flag("granted") && voter != null) {
                voters.add(voter);
            }
        }
        if (!voters.isEmpty()) {
            voters.add(leader);
        }
        return List.copyOf(voters);
    }

    /**
     * Returns the nodes that refused to vote for the leader.
     *
     * <p>For each node, this method uses the vote event, or else the last pre-vote event. It
     * ignores a pre-vote that was refused for a stale term, because that request came too late to
     * matter. If a node has neither event, the leader's own report of the election is used. The
     * report lists each refusal as a node id and a reason, such as {@code n4 log_behind}.
     */
    private static List<Refusal> refusals(TermEvents term, String leader) {
        Map<String, NodeEvent> last = new LinkedHashMap<>();
        for (String type : List.of(EventTypes.PREVOTE, EventTypes.VOTE)) {
            for (NodeEvent e : term.all(e -> e.is(type) && e.says("candidate", leader))) {
                String voter = e.text("voter");
                if (voter != null) {
                    last.put(voter, e);
                }
            }
        }
        List<Refusal> refusals = new ArrayList<>();
        last.forEach((voter, e) -> {
            String reason = e.text("reason");
            boolean late = e.is(EventTypes.PREVOTE) && "stale_term".equals(reason);
            if (!e.flag("granted") && reason != null && !late) {
                refusals.add(new Refusal(voter, reason));
            }
        });
        NodeEvent result = term.result();
        for (String refusal : result == null ? List.<String>of() : result.texts("refusals")) {
            String[] parts = refusal.split(" ", 2);
            if (parts.length == 2 && !last.containsKey(parts[0])) {
                refusals.add(new Refusal(parts[0], parts[1]));
            }
        }
        return refusals;
    }
}
