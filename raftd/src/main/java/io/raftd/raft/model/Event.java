package io.raftd.raft.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A decision or state change of the consensus core, reported for the event journal and the server
 * log. Events never affect the algorithm.
 */
public sealed interface Event {
    long term();

    /** The Raft role of a node. */
    enum RoleName {
        FOLLOWER,
        PRECANDIDATE,
        CANDIDATE,
        LEADER
    }

    /** This node changed its role. {@code term} is the term after the change. */
    record RoleChanged(long term, RoleName from, RoleName to, String reason) implements Event {}

    /**
     * This node's last contact with a leader.
     *
     * @param leader the leader that was last heard from, or null if there has been no contact since
     *     this node started or stepped down
     * @param silentMs the time since the contact. If {@code leader} is null, it is the time since
     *     this node started or stepped down.
     * @param gone whether the connection to the leader was reset and a reconnect was refused
     */
    record LeaderContact(@Nullable ReplicaId leader, long silentMs, boolean gone) {}

    /**
     * The election timer expired.
     *
     * @param hindrance the reason why this node must not campaign, or null if it starts a campaign
     */
    record ElectionTimeout(
            long term, LeaderContact hearing, @Nullable String hindrance) implements Event {}

    /**
     * This node asked all voters for their votes or pre-votes in {@code term}.
     *
     * @param transfer whether the campaign is part of a leadership transfer
     * @param hearing this node's last contact with a leader
     */
    record VotesRequested(
            long term,
            boolean preVote,
            long lastIndex,
            long lastTerm,
            boolean transfer,
            LeaderContact hearing)
            implements Event {}

    /**
     * This node granted or refused a vote or pre-vote.
     *
     * @param term the term of the candidate's campaign
     * @param transfer whether the campaign is part of a leadership transfer
     * @param hearing this node's last contact with a leader
     */
    record VoteCast(
            long term,
            ReplicaId candidate,
            boolean preVote,
            boolean transfer,
            VoteReason reason,
            LeaderContact hearing)
            implements Event {}

    /** A voter answered this node's campaign for {@code term}. */
    record VoteReceived(long term, ReplicaId voter, boolean preVote, VoteReason reason)
            implements Event {}

    /** This node was elected. */
    record LeaderElected(long term, ElectionResult result) implements Event {}

    /**
     * This node received the log entry that describes the election of {@code term}. The election
     * may have happened long ago.
     *
     * @param wallTimeMs the time of the election by the winner's clock, in ms since the epoch
     */
    record ElectionLearned(long term, long wallTimeMs, ElectionResult result) implements Event {}

    /**
     * The leader known to this node changed.
     *
     * @param leader null if none is known
     * @param leaderlessMs how long ago the node last led or heard a leader, or null if it has not
     *     since it started
     */
    record LeaderChanged(
            long term, @Nullable ReplicaId leader, @Nullable Long leaderlessMs) implements Event {}

    /** The reason why a leader stepped down. */
    enum StepDownReason {
        /** No quorum responded for an election timeout. */
        QUORUM_LOST,
        /** Another node had a higher term. */
        NEWER_TERM,
        /**
         * The leader was transferring leadership. It had asked its successor to campaign, and then
         * saw a higher term.
         */
        HANDED_OVER,
        /** The leader is no longer a voter. */
        REMOVED
    }

    /**
     * This node stopped being the leader of {@code term}.
     *
     * @param to the node that had the higher term or was asked to campaign, or null if none
     */
    record SteppedDown(
            long term, StepDownReason reason, @Nullable ReplicaId to) implements Event {}

    /** This leader lost its quorum. {@code silent} lists the voters that did not respond. */
    record QuorumLost(long term, List<ReplicaId> silent) implements Event {}

    /** This node has a leader again, {@code lostMs} ms after its {@link QuorumLost} event. */
    record QuorumRegained(long term, long lostMs) implements Event {}

    /**
     * This leader started a leadership transfer to {@code target}.
     *
     * @param diskStalled whether the leader's disk has stalled
     * @param diskFull whether the leader's disk has no space for new entries
     */
    record LeadershipTransferBegun(
            long term, ReplicaId target, boolean diskStalled, boolean diskFull, TransferCause cause)
            implements Event {}

    /**
     * A leadership transfer was aborted, because it timed out or the target is no longer a voter.
     */
    record LeadershipTransferFailed(long term, ReplicaId target) implements Event {}

    /**
     * The uncommitted entries {@code from} through {@code to} were replaced by entries from the
     * leader.
     */
    record LogTruncated(long term, long from, long to) implements Event {}

    /** This node has got the last byte of a caller's snapshot file. The core never reports this. */
    record SnapshotUploaded(long term, @Nullable String caller, Snapshot snapshot)
            implements Event {}

    /** This node installed a snapshot that the leader has sent or confirmed. */
    record SnapshotInstalled(long term, long index, long snapshotTerm) implements Event {}

    /** This node took a snapshot of its state at {@code index}. */
    record SnapshotTaken(long term, long index, long snapshotTerm) implements Event {}

    /** This leader sent a snapshot, and the peer has acknowledged the snapshot's last index. */
    record SnapshotSent(long term, ReplicaId peer, long index, long snapshotTerm, long bytes)
            implements Event {}

    /**
     * This node has lost entries that it acknowledged earlier. It does not vote until a leader has
     * resent them.
     *
     * @param acknowledged the highest index that this node acknowledged, according to the leader
     * @param lastIndex the index at which this node's log now ends
     */
    record EntriesLost(long term, long acknowledged, long lastIndex) implements Event {}

    /**
     * The histories of this node and {@code other} are incompatible, so some node must have lost
     * durable state.
     *
     * @param index the index at which the logs differ, or 0 if the term has two leaders
     */
    record Diverged(long term, ReplicaId other, long index) implements Event {}

    /** This node's autopilot has taken a step for {@code node}. The core never reports this. */
    record AutopilotActed(long term, String node, String action, String reason) implements Event {}

    /**
     * This leader has begun what a caller asked of it. The core never reports this.
     *
     * @param index the entry that it has appended for that, or 0 for a transfer
     * @param member the node that is to lead or to install a snapshot, if the caller has named one
     */
    record Requested(
            long term,
            @Nullable String caller,
            Action action,
            long index,
            @Nullable String member) implements Event {
        /** What a caller may ask of the leader, apart from writes. */
        public enum Action {
            CHANGE_MEMBERS,
            TRANSFER,
            INSTALL
        }
    }

    /** This node has rebuilt its lost log up to {@code index} and may vote again. */
    record Rebuilt(long term, long index) implements Event {}

    /**
     * The configuration at {@code index} took effect. This happens when a configuration is added.
     * It also happens when the newest configuration is truncated from the log, so that an earlier
     * configuration applies again.
     */
    record ConfigurationChanged(long term, long index, Configuration configuration)
            implements Event {}
}
