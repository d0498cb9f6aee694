package io.raftd.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.work.Scheduler;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.StoreHeap;
import io.raftd.security.Credentials;
import io.raftd.server.store.StoreServices;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks what the reads and watches of one process cost: the work of each turn, and the bytes that
 * each pool holds. The clients count the work themselves, so that it is seen even if it was never
 * charged to a budget.
 */
final class ServiceBounds {
    /** The heap of a simulated node. It is small, so that a run can fill the pools. */
    static final long HEAP = 4 << 20;

    /** However large the state is, old data gets an eighth of that heap. */
    static final StoreHeap STORE = new StoreHeap(0, HEAP / 8, Long.MAX_VALUE);

    /** A plan that is left with about a sixteenth of that heap for sorts. */
    static final MemoryPlan PLAN = new MemoryPlan(16 * HEAP, 16 * HEAP);

    private static final long WATCH_POOL = 32 << 10;

    /** The last slice may overdraw a turn, and its last page may overdraw the slice. */
    private static final long MAX_WORK = Scheduler.TURN + 4L * Scheduler.SLICE;

    /** Old data may exceed its limit until the node's next review of it. */
    private static final long REVIEW = SECOND / 5;

    private final String node;
    private final StoreServices services;
    private final Pool watches = Pool.ofBytes("watches", () -> WATCH_POOL);
    private final Map<Integer, Connection> connections = new HashMap<>();
    private long work;

    /** When the views were last within their limit, or had just exceeded it. */
    private long viewsFitAt;

    private boolean viewsFit = true;

    private static final class Connection {
        final Pool.Account account;
        long bytes;

        Connection(Pool.Account account) {
            this.account = account;
        }
    }

    ServiceBounds(String node, StoreServices services) {
        this.node = node;
        this.services = services;
    }

    /** Counts an item or a change that a client is given in this turn. */
    void served(long bytes) {
        work += WorkBudget.KEY / 4 + bytes;
    }

    /** Charges a watch to the connection of a client, or returns false if the pool refuses it. */
    boolean takeWatch(int endpoint, long bytes) {
        Connection connection = connections.computeIfAbsent(
                endpoint, _ -> new Connection(watches.account(Credentials.ANYONE)));
        if (!connection.account.take(bytes)) {
            return false;
        }
        atMost("bytes of one connection's watches", connection.bytes, WATCH_POOL * 3 / 4);
        connection.bytes += bytes;
        atMost("bytes of watches", watches.used(), WATCH_POOL - WATCH_POOL / 32);
        return true;
    }

    void releaseWatch(int endpoint, long bytes) {
        Connection connection = requireNonNull(connections.get(endpoint));
        connection.account.release(bytes);
        connection.bytes -= bytes;
        long held = connections.values().stream().mapToLong(each -> each.bytes).sum();
        Violation.unless(
                watches.used() == held,
                "Bounds: %s counts %d bytes of watches, but they have %d",
                node,
                watches.used(),
                held);
    }

    /** Checks the turn that has just ended, at the node's local time. */
    void turned(long now) {
        atMost("units of work in one turn", work, MAX_WORK);
        work = 0;
        atMost("bytes of sorts", services.sorting().used(), PLAN.sorts());
        checkViews(now);
    }

    private void checkViews(long now) {
        long bytes = services.readers().size() == 0 ? 0 : services.readers().retainedBytes();
        viewsFitAt = viewsFit ? now : viewsFitAt;
        viewsFit = bytes <= HEAP / 8;
        if (now - viewsFitAt > REVIEW) {
            atMost("bytes that only views keep", bytes, HEAP / 8);
        }
    }

    private void atMost(String what, long is, long most) {
        Violation.unless(is <= most, "Bounds: %s has %d %s, may have %d", node, is, what, most);
    }
}
