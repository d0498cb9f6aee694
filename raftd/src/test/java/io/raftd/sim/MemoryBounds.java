package io.raftd.sim;

import static io.raftd.sim.Violation.unless;

import io.raftd.kv.command.MvccCommand;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.PendingWork;
import io.raftd.node.StateBudget;
import io.raftd.raft.Backlog;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that a simulated node's buffers and state stay within their configured limits. */
record MemoryBounds(Settings settings, long inboxBytes, Supplier<StateBudget> state) {
    /**
     * An upper bound on the size of a log entry in a randomized simulation. Even a configuration
     * entry that lists every removed replica fits. Tests that write larger entries configure larger
     * limits.
     */
    private static final int LARGEST_ENTRY = 8 << 10;

    /**
     * The size of the two maintenance commands, which the store itself requests, for example to
     * expire leases. A leader may propose them even if its inbox is full.
     */
    private static final int MAINTENANCE_BYTES = 2 * (Entry.HEADER + 51);

    private static final int KINDS = Message.class.getPermittedSubclasses().length;

    /**
     * Checks a node's status after an iteration of its event loop.
     *
     * @param known the number of replicas that may have sent messages to the node
     * @param unreleased the size in bytes of the entries that are not yet both durable and applied
     */
    void check(NodeStatus s, int known, LongSupplier unreleased) {
        PendingWork pending = s.pending();
        Backlog log = pending.backlog();
        Configuration used = s.membership().configuration();
        int maintenance =
                used != null && used.featureLevel() >= MvccCommand.LEVEL ? MAINTENANCE_BYTES : 0;
        atMost(s, "bytes of commands", pending.commandBytes(), inboxBytes + maintenance);
        atMost(s, "bytes before the disk", log.undurableBytes(), maxUndurable(maintenance));
        atMost(s, "messages held", log.held(), (long) KINDS * known);
        if (log.fetches() > 0) {
            atMost(s, "fetches", log.fetches(), members(s.membership().configuration()));
        }
        if (log.tailBytes() > settings.tailBytes()) {
            atMost(s, "bytes of the tail", log.tailBytes(), unreleased.getAsLong());
            atMost(
                    s,
                    "bytes of entries",
                    log.tailBytes(),
                    Math.max(settings.maxTailBytes(), log.undurableBytes()));
        }
        long maxState = state.get().maxBytes();
        atMost(s, "bytes of state", s.machine().size().bytes(), maxState + maxState / 16);
        for (NodeStatus.Peer peer : s.membership().peers()) {
            atMost(s, "bytes in flight to a peer", peer.windowBytes(), maxInFlight());
        }
    }

    private static int members(@Nullable Configuration c) {
        return c == null ? 0 : c.members().size();
    }

    /**
     * Returns the limit on bytes in flight to a peer. The last append may overshoot the
     * flow-control window.
     */
    private long maxInFlight() {
        return (long) settings.windowBytes() + Math.max(settings.maxAppendBytes(), LARGEST_ENTRY);
    }

    /**
     * Returns the maximum number of bytes that may be waiting for an fsync. A follower may hold as
     * many bytes as one leader can have in flight. A leader may hold twice {@code inboxBytes}, plus
     * its no-op entry. The factor is two because a leader just below {@code inboxBytes} can still
     * accept another full inbox of commands.
     */
    private long maxUndurable(int maintenance) {
        return Math.max(maxInFlight(), 2 * inboxBytes + maintenance) + Entry.HEADER;
    }

    private static void atMost(NodeStatus s, String what, long is, long most) {
        unless(is <= most, "Bounds: %s has %d %s, may have %d", s.self(), is, what, most);
    }
}
