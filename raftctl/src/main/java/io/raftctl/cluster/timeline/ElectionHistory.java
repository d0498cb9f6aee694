package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.LeaderChange.Cause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's past leaders, elections and outages, as reconstructed from the events that its nodes
 * have recorded in their journals. {@code raftctl elections} and the dashboard print it. Each list
 * begins with its oldest item.
 *
 * @param leaderships the period in which each leader led
 * @param changes the elections, and each time that a lost quorum left the cluster without a leader
 * @param outages the periods in which nothing could commit, except those known to be shorter than
 *     three seconds
 * @param healedSplits the network partitions that have ended
 */
public record ElectionHistory(
        List<Leadership> leaderships,
        List<LeaderChange> changes,
        List<Outage> outages,
        List<HealedSplit> healedSplits) {
    /**
     * Reconstructs the history from journal events. They may come from any of the nodes, in any
     * order, and with the copies that those nodes keep.
     */
    public static ElectionHistory read(Collection<NodeEvent> journals) {
        List<NodeEvent> events = JournalCopies.merged(journals);
        NavigableMap<Long, TermEvents> terms = new TreeMap<>();
        for (NodeEvent e : EventOrder.byOwnTerm(events)) {
            terms.computeIfAbsent(e.term(), TermEvents::new).add(e);
        }
        JournalCoverage coverage = new JournalCoverage(
                terms, journals.stream().map(NodeEvent::node).collect(Collectors.toSet()));
        List<WonElection> elections = terms.values().stream()
                .map(WonElection::of)
                .filter(Objects::nonNull)
                .toList();
        List<Leadership> leaderships = new ArrayList<>();
        List<LeaderChange> changes = new ArrayList<>();
        List<Outage> outages = new ArrayList<>();
        List<HealedSplit> splits = new ArrayList<>();
        BetweenElections before = null;
        for (int i = 0; i < elections.size(); i++) {
            WonElection next = i + 1 < elections.size() ? elections.get(i + 1) : null;
            BetweenElections after = new BetweenElections(terms, coverage, elections.get(i), next);
            changes.add(change(elections.get(i), before, terms, coverage));
            Optional.ofNullable(after.quorumLoss()).ifPresent(changes::add);
            leaderships.add(after.loss.leadership());
            outages.addAll(after.outages());
            splits.addAll(HealedSplit.within(elections.get(i).events()));
            Optional.ofNullable(HealedSplit.of(after, next, terms)).ifPresent(splits::add);
            before = after;
        }
        if (elections.isEmpty()) {
            Leadership.lastHeard(events).ifPresent(leaderships::add);
        }
        return new ElectionHistory(
                List.copyOf(leaderships),
                List.copyOf(changes),
                Outage.listed(outages),
                List.copyOf(splits));
    }

    /**
     * Returns only the elections that the events show: one for each term with a known leader, in
     * term order.
     */
    public static List<LeaderChange> of(Collection<NodeEvent> events) {
        return read(events).changes.stream().filter(LeaderChange::hasLeader).toList();
    }

    private static LeaderChange change(
            WonElection election,
            @Nullable BetweenElections before,
            NavigableMap<Long, TermEvents> terms,
            JournalCoverage coverage) {
        BetweenElections direct =
                before == null || election.skipsLeaderSince(before.former) ? null : before;
        ElectionCause why = new ElectionCause(election, direct, coverage);
        Cause cause = why.cause();
        ElectionCause.Words words = why.words();
        ElectionSentence sentence = new ElectionSentence(election, words.clause());
        if (before != null || cause == Cause.FIRST_ELECTION) {
            sentence.between(before == null ? 1 : before.former.term() + 1, terms, coverage);
        }
        return new LeaderChange(
                election.timeMs(),
                election.term(),
                election.leader(),
                election.votes(),
                election.refusals(),
                cause,
                election.electionMs(),
                sentence.toString(),
                direct == null ? null : direct.former.leader(),
                words.brief(),
                direct == null ? election.waitedMs() : direct.leaderlessMs());
    }
}
