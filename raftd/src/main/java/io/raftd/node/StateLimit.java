package io.raftd.node;

import io.raftd.node.Refusal.Reason;
import io.raftd.raft.Entry;
import io.raftd.raft.Raft;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state within the smallest limit of all members: the leader asks here before it proposes
 * a command. What it has proposed and not applied yet counts as if all of it were new.
 *
 * <pre>
 *   state:  0 ------------------- limit ---------- limit + 1/16 -------------- 2 x limit
 *                 every write            writes that               every write
 *                                        add nothing
 * </pre>
 *
 * Even a write that adds nothing to the keys may open a session, so these have a sixteenth more. No
 * write brings a state beyond that. Where it is larger nevertheless, it was so before there was
 * this limit: after an upgrade, or when a node with a smaller heap has joined. Such a cluster goes
 * on until the heap would really be full, unless an operator has chosen the leader's limit.
 */
final class StateLimit {
    /** What a write may add besides its payload: the rest of an item, a session, an answer. */
    private static final int WRITE_BYTES = 384;

    private final Raft raft;
    private final AppliedState machine;
    private final StateBudget own;
    private final LongSupplier others;

    /** {@code others}: the smallest limit that another member has said. */
    StateLimit(Raft raft, AppliedState machine, StateBudget own, LongSupplier others) {
        this.raft = raft;
        this.machine = machine;
        this.own = own;
        this.others = others;
    }

    /** The smallest limit of all members. */
    private long maxBytes() {
        return Math.min(own.maxBytes(), others.getAsLong());
    }

    NodeStatus.StateSize size() {
        return new NodeStatus.StateSize(machine.state().heapBytes(), maxBytes(), own.twiceBytes());
    }

    /**
     * Why the command must not be proposed, or null.
     *
     * @param bytes of the entries of the {@code commands} that wait for their answer
     */
    @Nullable
    Refusal refusal(Input.Propose request, long bytes, int commands) {
        long max = maxBytes();
        long state = machine.state().heapBytes();
        long writes = (commands + 1L) * WRITE_BYTES;
        if (isCatchingUp() && bytes > max / 64) {
            return new Refusal(Reason.BUSY, "the new leader still applies its log");
        }
        long before = state + writes + bytes + inherited();
        long most = forGrowth(state, max);
        if (before + request.bytes() <= most) {
            return null;
        }
        long growth = machine.state().growth(request.command());
        boolean fits = growth > 0
                ? before + growth <= most
                : growth <= -WRITE_BYTES || state + writes <= forOthers(state, max);
        return fits ? null : new Refusal(Reason.STATE_FULL, message(state, max));
    }

    private static boolean isPassed(long state, long max) {
        return state > max + max / 16;
    }

    private long forGrowth(long state, long max) {
        boolean chosen = own.chosen() && own.maxBytes() == max;
        return chosen || !isPassed(state, max) ? max : 2 * max;
    }

    private long forOthers(long state, long max) {
        return isPassed(state, max) ? 2 * own.twiceBytes() : max + max / 16;
    }

    /**
     * Until it has applied an entry of its own term, a leader does not know how large the state is.
     */
    private boolean isNew() {
        Entry last = machine.last();
        return last == null || last.term() != raft.term();
    }

    private boolean isCatchingUp() {
        return isNew() && raft.commit() > machine.applied();
    }

    /**
     * What earlier leaders have proposed and nobody has committed yet is among the newest entries.
     */
    private long inherited() {
        return isNew() ? raft.backlog().tailBytes() : 0;
    }

    private static String message(long state, long max) {
        return "the state is full: it takes " + mib(state) + " of at most " + mib(max)
                + "; delete keys, or give all nodes more heap or a larger --max-state";
    }

    private static String mib(long bytes) {
        return "%.1f MiB".formatted(bytes / (double) (1 << 20));
    }
}
