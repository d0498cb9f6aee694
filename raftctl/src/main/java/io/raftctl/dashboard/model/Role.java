package io.raftctl.dashboard.model;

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
        return switch (String.valueOf(role)) {
            case "leader" -> LEADER;
            case "candidate", "precandidate" -> CANDIDATE;
            case "follower", "learner" -> FOLLOWER;
            default -> UNKNOWN;
        };
    }

    /**
     * Returns a node's role at a poll. If no node answered, this machine may be the one cut off.
     */
    static Role of(NodeState node, boolean anyAnswer) {
        Status status = node.status();
        if (status != null) {
            return named(status.getRole());
        }
        return anyAnswer && node.view().witness() == null ? DOWN : UNKNOWN;
    }

    /** The moment, in ms since the epoch, from which a node has a role. */
    public record Change(String node, long timeMs, Role role) {}
}
