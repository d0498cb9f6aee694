package io.raftctl.events.timeline;

import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The election or the loss of a leader, reconstructed from the nodes' event journals.
 *
 * @param timeMs the time of the election in ms since the epoch, from the winner's clock if
 *     available
 * @param leader the new leader, or empty if the leader of {@code term} lost its quorum
 * @param votes the nodes known to have voted for the leader
 * @param refusals the nodes known to have refused their vote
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

    /** A refused vote, with the reason code from the journal event. */
    public record Refusal(String voter, String reason) {}

    /**
     * The reason for an election. In the comments below, "the leader" is the previous leader, and
     * "the winner" is the new leader.
     */
    public enum Cause {
        /** The cluster never had a leader before. */
        FIRST_ELECTION,
        /**
         * The leader's process exited: its connections were reset, and attempts to reconnect were
         * refused.
         */
        LEADER_GONE,
        /** The leader was silent for an election timeout. */
        LEADER_SILENT,
        /** The leader lost contact with a quorum, or too few voters were left to replace it. */
        QUORUM_LOST,
        /** The leader transferred its leadership. */
        TRANSFER,
        /** The leader was removed from the voters. */
        LEADER_REMOVED,
        /** The leader was stopped by an operator. */
        LEADER_STOPPED,
        /** The leader restarted, or the winner restarted and found no leader. */
        RESTART,
        /**
         * The leader saw a higher term on another node, or it stepped down for a successor that
         * then did not win.
         */
        NEWER_TERM,
        /** The available journals do not show the reason. */
        UNKNOWN
    }
}
