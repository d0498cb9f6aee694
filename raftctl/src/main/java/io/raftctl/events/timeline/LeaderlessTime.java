package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a cluster had no leader before an election, using the nodes' event journals.
 * The clocks of nodes differ, so this class prefers durations that one node has measured with its
 * own clock.
 *
 * @param before the latest earlier term with a known leader, or null if there is none
 * @param electedMs when the leader of {@code term} was elected
 */
record LeaderlessTime(@Nullable TermEvents before, TermEvents term, long electedMs) {

    /**
     * Returns the time from the end of the previous leadership to the election, or null if unknown.
     */
    @Nullable
    Long millis(LeaderChange.Cause cause) {
        NodeEvent result = term.result();
        if (result == null) {
            return null;
        }
        Long steppedDown = since(EventType.STEPPED_DOWN);
        Long electionMs = result.electionMs();
        if (cause == LeaderChange.Cause.TRANSFER || result.isTransfer()) {
            // In a leadership transfer, the cluster lacks a leader only during the election. A
            // longer time would be due to clock skew, so use the smaller value.
            return steppedDown == null || electionMs != null && electionMs < steppedDown
                    ? electionMs
                    : steppedDown;
        }
        Long silence = silence(result);
        return switch (cause) {
            case QUORUM_LOST, LEADER_REMOVED, NEWER_TERM -> steppedDown;
            case LEADER_STOPPED -> silence == null ? since(EventType.STOPPING) : silence;
            default -> silence;
        };
    }

    /**
     * Returns the time from the former leader's last event of this type to the election, or null if
     * there was no such event.
     */
    private @Nullable Long since(EventType type) {
        NodeEvent end = before == null ? null : before.ofLeader(type);
        return end == null || end.timeMs() > electedMs ? null : (Long) (electedMs - end.timeMs());
    }

    /**
     * Returns the time between the last contact with a leader and the election. Only contacts of
     * the winner and of the nodes that voted for it count, and only as of that vote.
     */
    private @Nullable Long silence(NodeEvent result) {
        NodeEvent campaign = term.ofLeader(EventType.VOTE_REQUESTED);
        long votingMs = campaign == null
                ? Objects.requireNonNullElse(result.electionMs(), 0L)
                : Math.max(0, electedMs - campaign.timeMs());
        Stream<NodeEvent> voters = term
                .all(e -> (e.is(EventType.VOTE) || e.is(EventType.VOTE_REQUESTED))
                        && Objects.requireNonNull(term.leader()).equals(e.candidate())
                        && e.leader() != null
                        && result.votes().contains(e.node()))
                .stream();
        boolean onlyResult = campaign == null && result.heard() != null;
        Long shortest = Stream.concat(voters, onlyResult ? Stream.of(result) : Stream.empty())
                .map(e -> e.silentMs())
                .filter(Objects::nonNull)
                .min(Long::compare)
                .orElse(null);
        if (shortest != null) {
            return shortest + votingMs;
        }
        return result.silentMs() == null ? sinceTimeout(result) : null;
    }

    /**
     * Estimates the time without a leader from the winner's last election timeout. This is the
     * fallback if the vote events do not record that time.
     */
    private @Nullable Long sinceTimeout(NodeEvent result) {
        NodeEvent timeout = before == null
                ? null
                : before.last(
                        e -> e.is(EventType.ELECTION_TIMEOUT) && e.node().equals(result.leader()));
        if (timeout == null || timeout.leader() == null) {
            return null;
        }
        Long silentMs = timeout.silentMs();
        return silentMs == null
                ? null
                : (Long) (Math.max(0, electedMs - timeout.timeMs()) + silentMs);
    }
}
