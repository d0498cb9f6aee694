package io.raftctl.cluster.timeline;

import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row in the history of a cluster's leaders: either an election, or the loss of a leader for
 * lack of a quorum. It is reconstructed from the events that the nodes have recorded in their
 * journals.
 *
 * @param timeMs the time of the election or the loss, in ms since the epoch. For an election it is
 *     taken from the winner's clock if possible.
 * @param leader the new leader, or an empty string if this row is the loss of the leader of
 *     {@code term}
 * @param votes the nodes known to have voted for the new leader
 * @param refusals the nodes known to have refused to vote for it
 * @param electionMs the duration of the election, or null if unknown
 * @param sentence the full explanation, with votes and refusals
 * @param former the previous leader, or null if unknown
 * @param why the reason in a few words, such as "n2 handed over"
 * @param leaderlessMs how long the cluster had no leader before the election, or null if unknown
 */
public record LeaderChange(
        long timeMs,
        long term,
        String leader,
        List<String> votes,
        List<Refusal> refusals,
        Cause cause,
        @Nullable Long electionMs,
        String sentence,
        @Nullable String former,
        String why,
        @Nullable Long leaderlessMs) {

    /** Returns true for an election, and false for the loss of a leader. */
    public boolean hasLeader() {
        return !leader.isEmpty();
    }

    /** Returns the new leader, or "none" if the cluster lost its leader. */
    public String leaderText() {
        return hasLeader() ? leader : "none";
    }

    /** Returns how long the cluster had no leader, such as "11 ms", or "-" if unknown. */
    public String leaderlessText() {
        return leaderlessMs == null ? "-" : Phrases.duration(leaderlessMs);
    }

    /** A voter that refused its vote, and the code for its reason, such as {@code log_behind}. */
    public record Refusal(String voter, String reason) {}

    /** The reason for an election. */
    public enum Cause {
        /** The cluster never had a leader before. */
        FIRST_ELECTION,
        /**
         * The previous leader's process exited. The voters saw their connections to it reset, and
         * their attempts to reconnect refused.
         */
        LEADER_GONE,
        /** The voters heard nothing from the previous leader for an election timeout. */
        LEADER_SILENT,
        /**
         * The previous leader lost contact with a quorum, or it failed while too few voters were
         * available to elect another.
         */
        QUORUM_LOST,
        /** The previous leader transferred its leadership to the winner. */
        TRANSFER,
        /** The previous leader was removed from the voters. */
        LEADER_REMOVED,
        /** The previous leader was shut down on request. */
        LEADER_STOPPED,
        /**
         * The previous leader was restarted, or a voter heard from no leader after its own start.
         */
        RESTART,
        /**
         * The previous leader stepped down because it saw a higher term on another node, or because
         * it was handing over to a successor whose election then failed.
         */
        NEWER_TERM,
        /** The events that the nodes have recorded do not show the reason. */
        UNKNOWN
    }
}
