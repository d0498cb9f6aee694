package io.raftd.trace;

import io.raftd.raft.model.Message;

import org.jspecify.annotations.Nullable;

/**
 * Exchanges timing data between followers and the leader, for tracing writes. A follower attaches
 * its {@link FollowerTimes} to its acknowledgement of log entries, and the leader receives them.
 * The network transport calls these methods on the event loop.
 */
public interface AcknowledgementTimer {
    AcknowledgementTimer NONE = new AcknowledgementTimer() {};

    /** Returns the times to send with this node's acknowledgement, or null if there are none. */
    default @Nullable FollowerTimes sending(Message.AppendReply reply) {
        return null;
    }

    /**
     * Reports a follower's acknowledgement. {@code times} is null if the follower sent no times.
     */
    default void received(Message.AppendReply reply, @Nullable FollowerTimes times) {}
}
