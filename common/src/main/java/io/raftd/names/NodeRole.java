package io.raftd.names;

import org.jspecify.annotations.Nullable;

/** A node's role in Raft. A node outside a cluster reports none. */
public enum NodeRole implements Named {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    PRECANDIDATE,
    LEARNER,
    UNKNOWN;

    public static NodeRole of(@Nullable String word) {
        return Named.find(values(), word, UNKNOWN);
    }
}
