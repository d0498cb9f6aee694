package io.raftd.trace;

import io.raftd.raft.Message;

import org.jspecify.annotations.Nullable;

/**
 * Supplies and receives the times that travel with acknowledgements. The transport calls it on the
 * event loop.
 */
public interface AcknowledgementTimer {
    AcknowledgementTimer NONE = new AcknowledgementTimer() {};

    /** Returns the times to send with this node's acknowledgement, or null if there are none. */
    default @Nullable FollowerTimes sending(Message.AppendReply reply) {
        return null;
    }

    /** Reports a follower's acknowledgement. An older version of raftd sends no times. */
    default void received(Message.AppendReply reply, @Nullable FollowerTimes times) {}
}
