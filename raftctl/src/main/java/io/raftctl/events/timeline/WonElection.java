package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Refusal;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An election that had a winner, as the nodes' event journals record it. The winner's <i>report</i>
 * is its own description of the election. It is replicated in the Raft log, so any node's journal
 * may have it.
 *
 * @param timeMs when the election was won. The time is from the winner's clock if its report is
 *     known.
 * @param votes the nodes known to have voted for the winner
 * @param electionMs the length of the campaign, or null if unknown
 */
record WonElection(
        TermEvents events,
        String leader,
        long timeMs,
        List<String> votes,
        @Nullable Long electionMs) {
    /**
     * What a node had last heard from a leader when it campaigned or voted in this election.
     *
     * @param leader the leader that it last heard from, or null if it has heard from none since it
     *     started or since it was the leader itself
     * @param silentMs for how long it had heard from no leader
     * @param source the event that records this
     */
    record Contact(String node, @Nullable String leader, long silentMs, NodeEvent source) {}

    /** Returns the term's election, or null if no leader of the term is known. */
    static @Nullable WonElection of(TermEvents term) {
        NodeEvent won = term.leadership();
        String leader = term.leader();
        if (won == null || leader == null) {
            return null;
        }
        List<String> votes = term.result() != null
                ? won.votes()
                : term.votes(leader).stream()
                        .filter(vote -> vote.isGranted() && vote.voter() != null)
                        .flatMap(vote -> Stream.of(vote.voter(), leader))
                        .distinct()
                        .sorted()
                        .toList();
        return new WonElection(term, leader, won.happenedMs(), votes, won.electionMs());
    }

    long term() {
        return events.number;
    }

    /**
     * Returns whether this election was a transfer of leadership: the previous leader asked the
     * winner to take over.
     */
    boolean isTransfer() {
        return ballots().anyMatch(NodeEvent::isTransfer);
    }

    /**
     * Returns whether there must have been another leader between the election {@code earlier} and
     * this one, which no journal shows. That is so if terms lie between the two elections, and
     * there was evidently a leader shortly before this one: either this election was a transfer, or
     * the winner and its voters had last heard from a leader other than the winner of
     * {@code earlier}.
     */
    boolean skipsLeaderSince(WonElection earlier) {
        return term() > earlier.term() + 1
                && waitedMs() != null
                && (isTransfer()
                        || contacts().stream()
                                .noneMatch(each -> earlier.leader.equals(each.leader)));
    }

    /**
     * Returns the events of the winning campaign that the journals have: the winner's request for
     * votes, its report, and the votes that were granted to it.
     */
    private Stream<NodeEvent> ballots() {
        return Stream.concat(
                Stream.of(events.ofLeader(EventType.VOTE_REQUESTED), events.result())
                        .filter(Objects::nonNull),
                events.votes(leader).stream().filter(NodeEvent::isGranted));
    }

    /** Returns when the voting began, or null if unknown. */
    @Nullable
    Long startMs() {
        return ballots()
                .findFirst()
                .map(e -> e.happenedMs() - Objects.requireNonNullElse(e.electionMs(), 0L))
                .orElse(null);
    }

    /**
     * Returns what the winner and the nodes that voted for it had last heard from a leader, as far
     * as the journals record it. The winner's contacts come first.
     */
    List<Contact> contacts() {
        NodeEvent result = events.result();
        List<Contact> contacts = new ArrayList<>();
        for (NodeEvent e : ballots().toList()) {
            Long silentMs = e.silentMs();
            if (silentMs != null) {
                contacts.add(
                        e.equals(result)
                                ? new Contact(leader, e.heard(), silentMs, e)
                                : new Contact(e.node(), e.leader(), silentMs, e));
            }
        }
        return contacts;
    }

    /**
     * Returns how long the cluster had no leader before this election, or null if unknown. That is
     * the time from the last moment at which the winner or one of its voters heard from a leader
     * until the victory. After a transfer, it is just the length of the campaign.
     *
     * <p>A silence of {@link Outage#SHORTEST_MS} or more is not used, because it may overstate the
     * time without a leader: another voter may have heard from the leader later, and then forgotten
     * that in a restart.
     */
    @Nullable
    Long waitedMs() {
        return waitedMs(contact -> true);
    }

    /**
     * Works like {@link #waitedMs()}, but uses only the contacts that pass the test {@code counts}.
     */
    @Nullable
    Long waitedMs(Predicate<Contact> counts) {
        Long startMs = startMs();
        if (isTransfer() || electionMs == null || startMs == null) {
            return electionMs;
        }
        long votingMs = Math.max(0, timeMs - startMs);
        return contacts().stream()
                .filter(contact -> contact.leader != null && votes.contains(contact.node))
                .filter(counts)
                .map(contact -> contact.silentMs + votingMs)
                .filter(ms -> ms < Outage.SHORTEST_MS)
                .min(Long::compare)
                .orElse(null);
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
    List<Refusal> refusals() {
        Map<String, NodeEvent> last = new LinkedHashMap<>();
        for (EventType type : List.of(EventType.PREVOTE, EventType.VOTE)) {
            for (NodeEvent e : events.all(e -> e.is(type) && leader.equals(e.candidate()))) {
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
        NodeEvent result = events.result();
        for (String refusal : result == null ? List.<String>of() : result.refusals()) {
            String[] parts = refusal.split(" ", 2);
            if (parts.length == 2 && !last.containsKey(parts[0])) {
                refusals.add(new Refusal(parts[0], parts[1]));
            }
        }
        return refusals;
    }
}
