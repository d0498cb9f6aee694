package io.raftctl.dashboard.model;

import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.Status;

import org.jspecify.annotations.Nullable;

/** What a node is doing at some time. The later roles are the more notable ones. */
public enum Role {
    /** Nothing is known, or the node did not exist yet. */
    UNKNOWN,
    FOLLOWER,
    CANDIDATE,
    DOWN,
    LEADER;

    /** Converts the name that a node gives its role. */
    static Role named(@Nullable String role) {
        return switch (NodeRole.of(role)) {
            case LEADER -> LEADER;
            case CANDIDATE, PRECANDIDATE -> CANDIDATE;
            case FOLLOWER, LEARNER -> FOLLOWER;
            case UNKNOWN -> UNKNOWN;
        };
    }

    /**
     * Returns a node's role at a poll. If no node answered, this machine may be the one cut off.
     * The polls that were under way when a member was added have not asked it.
     */
    static Role of(NodeState node, boolean anyAnswer) {
        Status status = node.status();
        if (status != null) {
            return named(status.getRole());
        }

        return anyAnswer && node.view().wasAsked() && node.view().witness() == null
                ? DOWN
                : UNKNOWN;
    }

    /** The moment, in ms since the epoch, from which a node has a role. */
    public record Change(String node, long timeMs, Role role) {}
}
