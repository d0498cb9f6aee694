package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;
import io.raftctl.events.timeline.LeaderChange.Refusal;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        return new ElectionHistory(events).elections();
    }

    /**
     * Like {@link #of}, but also lists each time that a lost quorum left the cluster without a
     * leader.
     */
    public static List<LeaderChange> withLosses(Collection<NodeEvent> events) {
        ElectionHistory history = new ElectionHistory(events);
        List<LeaderChange> elections = history.elections();
        List<LeaderChange> changes = new ArrayList<>();
        for (int i = 0; i < elections.size(); i++) {
            changes.add(elections.get(i));
            LeaderChange loss = loss(
                    Objects.requireNonNull(history.terms.get(elections.get(i).term())));
            // Skip a loss of quorum that did not cause the next election. For example, a frozen
            // leader records the loss only after another node has taken over.
            if (loss != null
                    && (i + 1 == elections.size()
                            || elections.get(i + 1).cause() == Cause.QUORUM_LOST)) {
                changes.add(loss);
            }
        }
        return changes;
    }

    private static @Nullable LeaderChange loss(TermEvents term) {
        NodeEvent end = term.ofLeader(EventType.STEPPED_DOWN);
        if (end == null || !end.says("reason", "quorum_lost")) {
            return null;
        }
        List<String> silent = term.silentVoters();
        return new LeaderChange(
                end.timeMs(),
                term.number,
                "",
                List.of(),
                List.of(),
                Cause.QUORUM_LOST,
                null,
                end.node() + " " + EventText.sentence(end),
                end.node(),
                (silent.isEmpty() ? "" : EventText.wereSilent(silent) + ": ") + "no quorum",
                null);
    }

    private List<LeaderChange> elections() {
        List<LeaderChange> changes = new ArrayList<>();
        TermEvents before = null;
        for (TermEvents term : terms.values()) {
            NodeEvent leadership = term.leadership();
            String leader = term.leader();
            if (leadership != null && leader != null) {
                changes.add(change(before, term, leader, leadership));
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
        ElectionSentence sentence = new ElectionSentence(term, leader)
                .won(electionMs)
                .votes(votes, won)
                .reason(reason)
                .refusals(refusals);
        if (before != null || reason.cause() == Cause.FIRST_ELECTION) {
            sentence.between(before == null ? 1 : before.number + 1, terms);
        }
        long timeMs = electedMs == null ? leadership.timeMs() : electedMs;
        return new LeaderChange(
                timeMs,
                term.number,
                leader,
                votes,
                refusals,
                reason.cause(),
                electionMs,
                sentence.toString(),
                before == null ? null : before.leader(),
                reason.brief(),
                new LeaderlessTime(before, term, timeMs).millis(reason.cause()));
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
     * matter. If a node has neither a vote event nor a pre-vote event, the method uses the leader's
     * own report of the election. The report lists each refusal as a node id and a reason, such as
     * {@code n4 log_behind}.
     */
    private static List<Refusal> refusals(TermEvents term, String leader) {
        Map<String, NodeEvent> last = new LinkedHashMap<>();
        for (EventType type : List.of(EventType.PREVOTE, EventType.VOTE)) {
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
            boolean late = e.is(EventType.PREVOTE) && "stale_term".equals(reason);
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
