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

/** Reconstructs a cluster's leader changes and outages from the events in its nodes' journals. */
public final class ElectionHistory {
    /** An outage that begins within this time after another continues it. */
    private static final long RESPITE_MS = 1000;

    private final TreeMap<Long, TermEvents> terms = new TreeMap<>();
    private final JournalCoverage coverage;
    private final List<LeaderChange> changes = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();

    public ElectionHistory(Collection<NodeEvent> events) {
        for (NodeEvent e : EventOrder.ordered(events)) {
            terms.computeIfAbsent(e.term(), TermEvents::new).add(e);
        }
        coverage = new JournalCoverage(terms);
        LeaderChange former = null;
        for (TermEvents term : terms.values()) {
            String leader = term.leader();
            if (leader != null) {
                former = addElection(former, term, leader);
            }
        }
        if (former != null) {
            add(new Tenure(terms, coverage, former, null));
        }
    }

    /** Returns one change for each term with a known leader, in term order. */
    public static List<LeaderChange> of(Collection<NodeEvent> events) {
        return withLosses(events).stream().filter(LeaderChange::hasLeader).toList();
    }

    /** Returns the {@link #changes} in these events. */
    public static List<LeaderChange> withLosses(Collection<NodeEvent> events) {
        return new ElectionHistory(events).changes();
    }

    /**
     * Returns the elections, and each time that a lost quorum left the cluster without a leader.
     */
    public List<LeaderChange> changes() {
        return List.copyOf(changes);
    }

    /** Returns the outages of three seconds or more, oldest first. */
    public List<Outage> outages() {
        return outages.stream().filter(Outage::isNotable).toList();
    }

    /** Explains an election by its own events first, and then by how the former leader was lost. */
    private LeaderChange addElection(
            @Nullable LeaderChange former, TermEvents term, String leader) {
        TermEvents before = former == null ? null : terms.get(former.term());
        ElectionCause cause = new CauseFinder(terms, coverage, before, term, leader).find();
        Long leaderlessMs = new LeaderlessTime(before, term, electedMs(term)).millis(cause.cause());
        LeaderChange change = change(before, term, leader, cause, leaderlessMs);
        if (former != null) {
            Tenure tenure = new Tenure(terms, coverage, former, change);
            add(tenure);
            change = change(
                    before, term, leader, tenure.cause(cause), tenure.leaderlessMs(leaderlessMs));
        }
        changes.add(change);
        return change;
    }

    private void add(Tenure tenure) {
        LeaderChange loss = tenure.quorumLoss();
        if (loss != null) {
            changes.add(loss);
        }
        tenure.outages().forEach(this::add);
    }

    private void add(Outage outage) {
        int last = outages.size() - 1;
        Outage.End end = last < 0 ? null : outages.get(last).end();
        // An outage of unknown length may have begun long after the time that it shows.
        Long ms = outage.durationMs();
        if (end == null
                || ms == null
                || Math.abs(outage.timeMs() - end.timeMs()) > RESPITE_MS
                || !outage.isNotable()) {
            outages.add(outage);
        } else {
            Long earlierMs = end.durationMs();
            outages.set(
                    last,
                    outages.get(last)
                            .followedBy(
                                    outage,
                                    earlierMs == null
                                            ? null
                                            : (Long) (earlierMs
                                                    + outage.timeMs()
                                                    - end.timeMs()
                                                    + ms)));
        }
    }

    private static long electedMs(TermEvents term) {
        NodeEvent leadership = Objects.requireNonNull(term.leadership());
        return leadership.numberOr("electedMs", leadership.timeMs());
    }

    private LeaderChange change(
            @Nullable TermEvents before,
            TermEvents term,
            String leader,
            ElectionCause reason,
            @Nullable Long leaderlessMs) {
        NodeEvent leadership = Objects.requireNonNull(term.leadership());
        boolean won = leadership.equals(term.result());
        List<String> votes = won ? leadership.votes() : votes(term, leader);
        List<Refusal> refusals = refusals(term, leader);
        Long electionMs = leadership.electionMs();
        ElectionSentence sentence = new ElectionSentence(term, leader)
                .won(electionMs)
                .votes(votes, won)
                .reason(reason)
                .refusals(refusals);
        if (before != null || reason.cause() == Cause.FIRST_ELECTION) {
            sentence.between(before == null ? 1 : before.number + 1, terms, coverage);
        }
        return new LeaderChange(
                electedMs(term),
                term.number,
                leader,
                votes,
                refusals,
                reason.cause(),
                electionMs,
                sentence.toString(),
                before == null ? null : before.leader(),
                reason.brief(),
                leaderlessMs);
    }

    /**
     * Returns the nodes known to have voted for the leader, including the leader itself. Used when
     * the leader's own report of the election is missing.
     */
    private static List<String> votes(TermEvents term, String leader) {
        Set<String> voters = new TreeSet<>();
        for (NodeEvent vote : term.votes(leader)) {
            String voter = vote.voter();
            if (vote.isGranted() && voter != null) {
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
            for (NodeEvent e : term.all(e -> e.is(type) && leader.equals(e.candidate()))) {
                String voter = e.voter();
                if (voter != null) {
                    last.put(voter, e);
                }
            }
        }
        List<Refusal> refusals = new ArrayList<>();
        last.forEach((voter, e) -> {
            String reason = e.reason();
            boolean late = e.is(EventType.PREVOTE) && "stale_term".equals(reason);
            if (!e.isGranted() && reason != null && !late) {
                refusals.add(new Refusal(voter, reason));
            }
        });
        NodeEvent result = term.result();
        for (String refusal : result == null ? List.<String>of() : result.refusals()) {
            String[] parts = refusal.split(" ", 2);
            if (parts.length == 2 && !last.containsKey(parts[0])) {
                refusals.add(new Refusal(parts[0], parts[1]));
            }
        }
        return refusals;
    }
}
