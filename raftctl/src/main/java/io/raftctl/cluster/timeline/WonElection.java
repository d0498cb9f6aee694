package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.LeaderChange.Refusal;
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
 * An election that had a winner, as far as the nodes' journals show it. A <i>journal</i> is the
 * list of events, such as votes, that a node records. The winner's <i>report</i> is its own
 * description of the election, with the votes and the duration. The report is replicated in the
 * Raft log, so any node's journal may have it.
 *
 * @param events the events of all nodes in the election's term
 * @param leader the winner
 * @param timeMs when the election was won. The time is from the winner's clock if the report is
 *     available.
 * @param votes the nodes known to have voted for the winner
 * @param electionMs how long the winner campaigned, or null if unknown
 */
record WonElection(
        TermEvents events,
        String leader,
        long timeMs,
        List<String> votes,
        @Nullable Long electionMs) {
    /**
     * A node's last contact with a leader before it campaigned or voted in this election.
     *
     * @param leader the leader that the node last heard from. It is null if the node has heard from
     *     none since it started, or since it was the leader itself.
     * @param silentMs for how long the node had heard from no leader
     * @param source the event from which these facts are taken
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
     * Returns whether a leader whose election no journal shows must have led between the election
     * {@code earlier} and this one. Two conditions must hold. At least one term must lie between
     * the two elections. And there must be a sign of a different leader shortly before this
     * election: either this election was a transfer of leadership, or its winner or voters had
     * recently heard from a leader, and none of them names the winner of {@code earlier}.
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
     * Returns the last contact with a leader that the winner and each node that voted for it had
     * before this election, as far as the journals record that. The winner's contacts come first.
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
     * Returns how many ms the cluster had no leader before this election, or null if unknown. The
     * time runs from the last moment at which the winner or a node that voted for it heard from a
     * leader, until the victory. After a transfer of leadership, it is just the length of the
     * campaign.
     *
     * <p>A time of {@link Outage#SHORTEST_MS} or more that is calculated in this way counts as
     * unknown, because it may be too long. Another voter may have heard from the leader later, and
     * then forgotten that contact in a restart.
     */
    @Nullable
    Long waitedMs() {
        return waitedMs(contact -> true);
    }

    /**
     * Returns the same as {@link #waitedMs()}, but considers only those last contacts with a leader
     * for which {@code counts} returns true.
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
     * Returns the nodes that refused to vote for the winner, each with its reason.
     *
     * <p>A node's answer is taken from its recorded vote, or else from its last recorded pre-vote.
     * A pre-vote that was refused for a stale term is ignored, because that request arrived too
     * late to matter. So is one from before the winner last heard from a leader, which belongs to
     * an earlier attempt. If the journals have neither a vote nor a pre-vote of a node, the answer
     * is taken from the winner's report of the election. The report lists each refusal as a node id
     * and a reason, such as {@code n4 log_behind}.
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
        long heardMs = winnerHeardMs();
        last.forEach((voter, e) -> {
            String reason = e.reason();
            boolean unrelated = e.is(EventType.PREVOTE)
                    && ("stale_term".equals(reason) || e.happenedMs() < heardMs);
            if (!e.isGranted() && reason != null && !unrelated) {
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

    /** Returns when the winner last heard from a leader, or the earliest time if unknown. */
    private long winnerHeardMs() {
        return contacts().stream()
                .filter(contact -> contact.node.equals(leader) && contact.leader != null)
                .mapToLong(contact -> contact.source.happenedMs() - contact.silentMs)
                .min()
                .orElse(isTransfer() ? timeMs : Long.MIN_VALUE);
    }
}
