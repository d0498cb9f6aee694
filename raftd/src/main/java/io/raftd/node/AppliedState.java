package io.raftd.node;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Query;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Entry;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the node's state machine, and applies the committed entries to it. A turn applies only a
 * slice of them, or a part of a large one, so that heartbeats and replication go on.
 */
final class AppliedState {
    private final ArrayDeque<Entry> committed = new ArrayDeque<>();
    private final Checkpoints checkpoints = new Checkpoints();

    /** Whether the machine has begun the first committed entry, and has not finished it. */
    private boolean withinEntry;

    /** Whether the machine waits for its files or for memory. */
    private boolean waiting;

    /** Whether the machine is discarded, and the one that replaces it is being loaded. */
    private boolean loading;

    private long slices;
    private StateMachine machine;
    private long applied;
    private @Nullable Entry last;
    private long digest;
    private long digestIndex;
    private long digestBeforeBarrier;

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

    /** Returns the digest as of {@link #applied}, or 0 if the state is not that after an entry. */
    long appliedDigest() {
        return applied == 0 || withinEntry || loading ? 0 : machine.digest();
    }

    /** Returns the digest from just before the last barrier of a {@link ForcedInstall}. */
    long digestBeforeBarrier() {
        return digestBeforeBarrier;
    }

    Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Returns whether committed entries wait for the next turn. */
    boolean hasBacklog() {
        return !committed.isEmpty();
    }

    /** Returns whether nothing can be applied before another thread has finished a job. */
    boolean isWaiting() {
        return waiting || loading;
    }

    /** Returns whether a snapshot is being loaded. Until it is, there is no state to read. */
    boolean isLoading() {
        return loading;
    }

    /** Returns whether an entry is partly applied. No snapshot can be taken until it ends. */
    boolean isWithinEntry() {
        return withinEntry;
    }

    /** Returns the index of the entry that is partly applied, or 0. */
    long unfinishedIndex() {
        return withinEntry ? applied + 1 : 0;
    }

    /** Returns how many turns have got further with a large entry without finishing it. */
    long slices() {
        return slices;
    }

    /** Queues more committed entries, and applies the oldest ones as far as the budget goes. */
    void apply(List<Entry> more, WorkBudget budget, BiConsumer<Entry, Result> finished) {
        committed.addAll(more);
        waiting = false;
        while (!loading && !committed.isEmpty() && !budget.isUsedUp()) {
            Entry e = committed.element();
            if (e.index() != applied + 1) {
                throw new IllegalStateException("cannot apply entry " + e
                        + ", because the last applied index is " + applied);
            }
            if (!withinEntry && ForcedInstall.isBarrier(e)) {
                digestBeforeBarrier = machine.digest();
            }
            long before = budget.left();
            Result result = machine.apply(e, budget);
            slices += withinEntry && result == null && budget.left() < before ? 1 : 0;
            withinEntry = result == null;
            if (result == null) {
                waiting = budget.isWaiting();
                return;
            }
            committed.remove();
            applied = e.index();
            last = e;
            digest();
            finished.accept(e, result);
        }
    }

    Answer query(Query query) {
        return machine.query(query);
    }

    /**
     * Gives up the state for that of a snapshot at {@code index}, which {@code load} begins to
     * load.
     */
    void discard(long index, Runnable load) {
        committed.clear();
        withinEntry = false;
        loading = true;
        applied = index;
        last = null;
        digest = 0;
        digestIndex = 0;
        checkpoints.clear();
        machine.discard(load);
    }

    void loaded(StateMachine replacement) {
        machine = replacement;
        loading = false;
        digest();
    }

    private void digest() {
        if (applied % Node.DIGEST_EVERY == 0) {
            digest = machine.digest();
            digestIndex = applied;
            if (last != null) {
                checkpoints.add(new Checkpoint(applied, digest, last.clusterTimeMs()));
            }
        }
    }
}
