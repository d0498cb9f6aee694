package io.raftd.node;

import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Query;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Entry;
import org.jspecify.annotations.Nullable;

/** Holds the node's state machine, and tracks the last log entry applied to it. */
final class AppliedState {
    private StateMachine machine;
    private long applied;
    private @Nullable Entry last;
    private long digest;
    private long digestIndex;

    /** Wraps a state machine that has applied all entries up to index {@code applied}. */
    AppliedState(StateMachine machine, long applied) {
        this.machine = machine;
        this.applied = applied;
        digest();
    }

    StateMachine state() {
        return machine;
    }

    long applied() {
        return applied;
    }

    /**
     * Returns the last applied entry. After the node starts or installs a snapshot, the result is
     * null until the next entry is applied.
     */
    @Nullable
    Entry last() {
        return last;
    }

    /** Returns the state machine's digest (a hash of its state) as of {@link #digestIndex}. */
    long recordedDigest() {
        return digest;
    }

    /**
     * Returns the log index at which the digest was last recorded. The index is a multiple of
     * {@value Node#DIGEST_EVERY}.
     */
    long digestIndex() {
        return digestIndex;
    }

    Result apply(Entry e) {
        if (e.index() != applied + 1) {
            throw new IllegalStateException(
                    "cannot apply entry " + e + ", because the last applied index is " + applied);
        }
        Result result = machine.apply(e);
        applied = e.index();
        last = e;
        digest();
        return result;
    }

    Answer query(Query query) {
        return machine.query(query);
    }

    /** Switches to a state machine that has applied all entries up to {@code index}. */
    void replace(StateMachine replacement, long index) {
        machine = replacement;
        applied = index;
        last = null;
        digest();
    }

    private void digest() {
        if (applied % Node.DIGEST_EVERY == 0) {
            digest = machine.digest();
            digestIndex = applied;
        }
    }
}
