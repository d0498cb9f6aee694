package io.raftd.node;

import io.raftd.capacity.work.AdmissionWindow;
import io.raftd.capacity.work.FairQueue;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.raft.Raft;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader takes a command into its log. Nothing overtakes in the log, so only an
 * {@link AdmissionWindow} of commands is in flight there. The others wait here, in the order of a
 * {@link FairQueue}. An urgent command passes them, and has memory of its own. All wait while the
 * state needs a migration, which {@link Maintenance} makes, so no command enters the log before the
 * cluster has the feature level for it. Times are in ns.
 *
 * <p>The memory of a waiting command is charged to its client, so the queue needs no limit.
 */
final class WriteQueue {
    /** How far beyond the window the leader's own disk may lag while followers commit for it. */
    private static final long DISK_LAG = 4 << 20;

    /** How often the queue looks for commands that nobody waits for any more. */
    private static final long SWEEP_INTERVAL = 100_000_000;

    private static final Refusal STALLED =
            new Refusal(Refusal.Reason.BUSY, "earlier writes in the log are stalled");

    private final Raft raft;
    private final AppliedState machine;
    private final MemberHealth health;
    private final long patience;

    /** The limit for the admitted commands. An eighth of it is for urgent ones. */
    private final long maxBytes;

    private final AdmissionWindow window;
    private final FairQueue<Input.Propose> waiting = new FairQueue<>();

    /** The size and the cost of the admitted commands that are not finished. */
    private long bytes;

    private long cost;
    private long urgentBytes;
    private long now;

    /** When the queue was last empty, or an ordinary command last got further. */
    private long movedAt;

    private long slices;
    private long sweptAt;

    WriteQueue(
            Raft raft, AppliedState machine, MemberHealth health, NodeOptions options, long now) {
        this.health = health;
        this.raft = raft;
        this.machine = machine;
        maxBytes = options.inboxBytes();
        this.now = now;
        patience = options.settings().patience();
        window = new AdmissionWindow(options.settings().electionTimeout() / 3, now);
        movedAt = now;
        sweptAt = now;
    }

    /** Begins a turn. */
    void advance(long time) {
        now = time;
        window.stretchTo(health.leastHorizon());
        if (machine.slices() != slices || waiting.isEmpty()) {
            slices = machine.slices();
            movedAt = now;
        }
    }

    long bytes() {
        return bytes + urgentBytes;
    }

    /** Returns whether an urgent command is in flight. */
    boolean hasUrgent() {
        return urgentBytes > 0;
    }

    /** Returns whether so much waits for the leader's disk that it takes no command at all. */
    boolean isDiskBehind() {
        return raft.undurableBytes() > maxBytes;
    }

    /** Returns true if the command may go ahead at once. Otherwise it waits for its turn. */
    boolean offer(Input.Propose command) {
        if ((command.isUrgent() || waiting.isEmpty()) && hasSpace(command)) {
            return true;
        }
        waiting.add(command.client(), command, command.cost(), now - command.waitedNs());
        return false;
    }

    /** Returns the waiting command that may go ahead now, or null. */
    Input.@Nullable Propose next() {
        Input.Propose first = waiting.peek();
        return first != null && (hasSpace(first) || !raft.canPropose()) ? first : null;
    }

    /**
     * Passes on the commands whose turn has come, and drops those that nobody waits for any more.
     * If the log stands still, all are refused, so that their clients know that nothing has
     * changed.
     */
    void admit(Consumer<Input.Propose> to) {
        if (now - sweptAt >= SWEEP_INTERVAL) {
            sweptAt = now;
            waiting.removeIf(WriteQueue::isUnwanted)
                    .forEach(gone -> gone.reply().refused(STALLED));
        }
        while (next() != null) {
            Input.Propose command = waiting.remove();
            movedAt = now;
            if (isUnwanted(command)) {
                command.reply().refused(STALLED);
            } else {
                to.accept(command);
            }
        }
        while (now - movedAt > patience && !waiting.isEmpty()) {
            waiting.remove().reply().refused(STALLED);
        }
    }

    private static boolean isUnwanted(Input.Propose command) {
        return command.reply().isAnswered() || command.reply().isAbandoned();
    }

    private boolean hasSpace(Input.Propose command) {
        if (machine.state().needsMigration()) {
            return false;
        }
        if (command.isUrgent()) {
            return fits(command, urgentBytes, maxBytes / 8);
        }
        long size = window.size(now);
        return cost < size
                && fits(command, bytes, maxBytes - maxBytes / 8)
                && raft.undurableBytes() <= Math.min(size + DISK_LAG, maxBytes / 2);
    }

    /** A lone command always fits. */
    private static boolean fits(Input.Propose command, long used, long limit) {
        return used == 0 || used + command.bytes() <= limit;
    }

    /** Counts a command as in flight. */
    void begin(Input.Propose command) {
        count(command, 1);
    }

    /** Takes a command out of flight that was not applied. */
    void end(Input.Propose command) {
        count(command, -1);
    }

    /** Takes an applied command out of flight. {@code begunAt} is {@link #now} at its proposal. */
    void applied(Input.Propose command, long begunAt) {
        end(command);
        window.finished(command.cost(), now - begunAt, now);
        movedAt = command.isUrgent() ? movedAt : now;
    }

    /** Returns the time of the current turn. */
    long now() {
        return now;
    }

    private void count(Input.Propose command, int sign) {
        if (command.isUrgent()) {
            urgentBytes += (long) sign * command.bytes();
        } else {
            bytes += (long) sign * command.bytes();
            cost += sign * command.cost();
        }
    }
}
