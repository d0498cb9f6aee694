package io.raftd.raft;

import org.jspecify.annotations.Nullable;

/**
 * How well a peer keeps up with the leader. It is a matter of time, in ns, because entries differ
 * in size, and a busy follower always lacks some.
 *
 * @param lag how long the peer takes to store what is committed, or null if it is too early to say
 * @param stalled how long it has answered and lacked entries, but has stored none
 * @param limit the {@link Settings#patience} for both
 */
public record Pace(@Nullable Long lag, long stalled, long limit) {
    public boolean isStalled() {
        return stalled > limit;
    }

    public boolean keepsUp() {
        return lag != null && lag <= limit;
    }
}
