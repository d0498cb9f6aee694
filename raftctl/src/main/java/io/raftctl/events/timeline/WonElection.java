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
 * What the nodes recorded of an election that was won.
 *
 * @param timeMs when it was won, by the winner's clock if its report is known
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
     * A node's last contact with a leader, as of its vote.
     *
     * @param leader null if the node has heard none since it started, or since it led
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

    /** Returns whether the former leader asked the winner to take over. */
    boolean isTransfer() {
        return ballots().anyMatch(NodeEvent::isTransfer);
    }

    /** Returns whether the winner promptly replaced a leader that came after this earlier one. */
    boolean skipsLeaderSince(WonElection earlier) {
        return term() > earlier.term() + 1
                && waitedMs() != null
                && (isTransfer()
                        || contacts().stream()
                                .noneMatch(each -> earlier.leader.equals(each.leader)));
    }

    /** Returns the winner's request, its report, and the votes that it got, as far as known. */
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

    /** Returns the contacts of the winner, and then those of the nodes that voted for it. */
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
     * Returns how long the winner and its voters had all been without a leader, or null if unknown.
     * After a transfer that is the length of the campaign, which every node reads from the log. A
     * long silence decides nothing, because a voter that has restarted since may have heard more.
     */
    @Nullable
    Long waitedMs() {
        return waitedMs(contact -> true);
    }

    /** Like {@link #waitedMs()}, but by only some of the contacts. */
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
