package io.raftctl.member;

import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Status;

import org.jspecify.annotations.Nullable;

/** Reads a node's {@code --leader-priority} from its status. */
public final class LeaderPriority {
    /** The priority of a node whose version has no such setting. */
    private static final int OF_OLDER_NODES = 50;

    private LeaderPriority() {}

    /** Returns the node's priority, or null if the node does not answer. */
    public static @Nullable Integer of(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return null;
        }
        return status.hasLeaderPriority() ? status.getLeaderPriority() : OF_OLDER_NODES;
    }
}
