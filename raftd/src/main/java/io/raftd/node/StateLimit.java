package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.util.ArrayDeque;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of the replicated state, which consists of data and client sessions. Each member
 * has its own limit, and the lowest limit applies. The leader checks each command here before
 * proposing it. The check adds the full size of all commands that are proposed but not yet applied.
 *
 * <ul>
 *   <li>A write that adds data must fit within the limit.
 *   <li>A write that neither adds nor removes data can still enlarge the state by opening a
 *       session. Such a write may take the state up to 1/16 over the limit.
 *   <li>A write that removes data is accepted however large the state is, unless it needs a session
 *       while the sessions alone take half of the limit.
 *   <li>Pending writes count with the most that they can add. A transaction whose savings they may
 *       already have claimed is told to try again.
 * </ul>
 *
 * <p>The state may have become large before the current limit took effect, for example before a
 * node with a smaller heap joined. The leader assumes that this has happened if the data is more
 * than 1/16 over the limit. The state may then grow to twice the limit. However, a limit that an
 * operator has set on the leader itself is never doubled, and nor is the {@link DiskLimit}.
 */
final class StateLimit {
    /**
     * The maximum number of bytes that a write adds besides its payload. This covers the overhead
     * per key, a new session and a cached result.
     */
    private static final int WRITE_BYTES = 384;

    private final Raft raft;
    private final AppliedState machine;
    private final StateBudget own;
    private final LongFunction<MemberCapabilities.Limit> others;
    private final Supplier<DiskLimit> disks;

    /**
     * The extra space reserved for unanswered commands, oldest first. A command needs such space if
     * it can enlarge the state by more than a plain write (see {@link StateMachine#overhead}).
     */
    private final ArrayDeque<Reservation> reservations = new ArrayDeque<>();

    private long reservedBytes;
    private long admitted;

    /**
     * The extra bytes reserved for one command. Commands are numbered in the order in which they
     * are admitted.
     */
    private record Reservation(long number, long bytes) {}

    /**
     * Creates the check for one node.
     *
     * @param others supplies the lowest limit that any member has reported, for a state of a size
     */
    StateLimit(
            Raft raft,
            AppliedState machine,
            StateBudget own,
            LongFunction<MemberCapabilities.Limit> others,
            Supplier<DiskLimit> disks) {
        this.raft = raft;
        this.machine = machine;
        this.own = own;
        this.others = others;
        this.disks = disks;
    }

    /** Returns the lowest limit that any member has for its heap. */
    long maxBytes() {
        return Math.min(own.maxBytes(), lowest().bytes());
    }

    private MemberCapabilities.Limit lowest() {
        return others.apply(machine.state().heapBytes());
    }

    NodeStatus.StateSize size() {
        long state = machine.state().heapBytes();
        long most = limitForGrowth(state, maxBytes());
        // The old snapshot stays while the log and a new snapshot each hold the restored keys.
        long restore = Math.max(0, disks.get().bytes() - storedBytes() / 2);
        return new NodeStatus.StateSize(
                state,
                maxBytes(),
                own.twiceBytes(),
                state > most - most / 100,
                diskBytes() < maxBytes() ? disks.get().node() : lowest().node(),
                diskBytes(),
                restore);
    }

    /** Returns the disks' limit in bytes of heap, of which a key takes more than of a snapshot. */
    private long diskBytes() {
        return disks.get().bytes() + machine.state().heapBytes() - storedBytes();
    }

    private long storedBytes() {
        return Math.min(machine.state().storedBytes(), machine.state().heapBytes());
    }

    /**
     * Returns the reason why the command must not be proposed, or null if the command fits. A
     * command that fits counts as admitted.
     *
     * @param bytes the total size of the unanswered commands, measured as log entries
     * @param commands the number of unanswered commands
     */
    @Nullable
    Refusal refusal(Input.Propose request, long bytes, int commands) {
        // Commands are answered in the order in which they were admitted.
        while (!reservations.isEmpty() && reservations.element().number <= admitted - commands) {
            reservedBytes -= reservations.remove().bytes;
        }
        long overhead = machine.state().overhead(request.command());
        Refusal refusal = check(request, overhead, bytes + reservedBytes, commands);
        if (refusal == null) {
            admitted++;
            if (overhead > 0) {
                reservations.add(new Reservation(admitted, overhead));
                reservedBytes += overhead;
            }
        }
        return refusal;
    }

    private @Nullable Refusal check(
            Input.Propose request, long overhead, long bytes, int commands) {
        long max = maxBytes();
        long state = machine.state().heapBytes();
        long writes = (commands + 1L) * WRITE_BYTES;
        if (isCatchingUp() && bytes > max / 64) {
            return new Refusal(Reason.BUSY, "the new leader is still applying its log");
        }
        long before = state + writes + bytes + inherited();
        long most = limitForGrowth(state, max);
        if (before + request.bytes() + overhead <= most) {
            return null;
        }
        long growth = machine.state().growth(request.command());
        boolean fits = growth > 0
                ? before + growth <= most
                : fitsWithoutGrowth(request, growth, writes, max);
        if (!fits) {
            return new Refusal(Reason.STATE_FULL, message(state, max));
        }
        boolean mayOvershoot = overhead > 0
                && commands > 0
                && before + growth > Math.max(most, limitWithoutGrowth(state, max));
        return mayOvershoot
                ? new Refusal(
                        Reason.BUSY,
                        "the state is near its size limit, so earlier writes must be applied first")
                : null;
    }

    private boolean fitsWithoutGrowth(Input.Propose request, long growth, long writes, long max) {
        StateMachine state = machine.state();
        return growth == 0
                ? state.heapBytes() + writes <= limitWithoutGrowth(state.heapBytes(), max)
                : state.sessionBytes() <= max / 2 || !state.usesSession(request.command());
    }

    private boolean predatesLimit(long state, long max) {
        return state - machine.state().sessionBytes() > max + max / 16;
    }

    private long limitForGrowth(long state, long max) {
        boolean chosen = own.chosen() && own.maxBytes() == max;
        return Math.min(chosen || !predatesLimit(state, max) ? max : 2 * max, diskBytes());
    }

    private long limitWithoutGrowth(long state, long max) {
        return predatesLimit(state, max) ? 2 * own.twiceBytes() : max + max / 16;
    }

    /**
     * Returns true until this leader has applied an entry of its own term. Before that, the leader
     * does not know the size of the state.
     */
    boolean isNewLeader() {
        Entry last = machine.last();
        return last == null || last.term() != raft.term();
    }

    private boolean isCatchingUp() {
        return isNewLeader() && raft.commit() > machine.applied();
    }

    /**
     * Estimates the size of the uncommitted entries that earlier leaders left behind. They are
     * among the entries in memory, unless there are too many.
     */
    private long inherited() {
        return isNewLeader()
                ? Math.max(raft.backlog().tailBytes(), raft.bytesFrom(machine.applied() + 1))
                : 0;
    }

    private Advice message(long state, long max) {
        DiskLimit disk = disks.get();
        if (diskBytes() == limitForGrowth(state, max)) {
            return Advice.of(
                    "the state is full: it uses " + Phrases.sizeOf(state, diskBytes())
                            + ", and the disk of " + disk.node() + " cannot hold more",
                    "delete keys, or give " + disk.node() + " more disk space");
        }
        String node = lowest().node();
        return Advice.of(
                "the state is full: it uses " + Phrases.sizeOf(state, max)
                        + (node.isEmpty() ? "" : ", the limit on " + node),
                "delete keys, or give " + (node.isEmpty() ? "all nodes" : node)
                        + " more heap or a larger --max-state");
    }
}
