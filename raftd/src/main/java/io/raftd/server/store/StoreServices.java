package io.raftd.server.store;

import io.raftd.kv.command.QueryResult;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.Inbox;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.read.Readers;
import io.raftd.watch.Watches;
import io.raftd.work.MemoryPool;
import io.raftd.work.Scheduler;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * What all clients of a node share when they use the store: the scheduler, the open reads, the
 * watches, and the batching of lease renewals.
 */
public final class StoreServices {
    /** The time between two reviews of what reads and watches keep alive, in ns. */
    private static final long REVIEW_NS = 100_000_000;

    private final LocalStore store;
    private final Readers readers;
    private final MemoryPool sorting;
    private final long heapBytes;
    private final LongSupplier unusedState;

    /** The revisions from which calls have asked to keep the history, and how many calls did. */
    private final TreeMap<Long, Integer> retained = new TreeMap<>();

    private final Scheduler scheduler;
    private final Watches watches;
    private final RenewalBatcher renewals;
    private long reviewedAt;
    private long reviewedOverflow;

    /** The history's smallest overflow since memory became short. */
    private long leastOverflow = Long.MAX_VALUE;

    /** Nobody can keep the changes before this revision. */
    private long abandonedBefore;

    /**
     * Creates the services.
     *
     * @param heapBytes the size of the heap, of which reads and watches get their shares
     * @param unusedState how many bytes the state may still grow. Reads and watches may borrow
     *     them.
     */
    public StoreServices(
            LocalStore store,
            Inbox inbox,
            long heapBytes,
            LongSupplier unusedState,
            Runnable requestTurn) {
        this.store = store;
        this.heapBytes = heapBytes;
        sorting = new MemoryPool(heapBytes / 16);
        this.unusedState = unusedState;
        scheduler = new Scheduler(requestTurn);
        readers = new Readers(store);
        watches = new Watches(store, scheduler);
        renewals = new RenewalBatcher(inbox);
    }

    /** Serves reads and watches after a turn of the node. Returns whether work is left. */
    public boolean runTurn(long now) {
        boolean changesLeft = watches.scan();
        scheduler.runTurn();
        renewals.turn(now);
        StoreReader reader = store.reader();
        long overflow = reader.overflowBytes();
        // A node that catches up applies too much in the time between two reviews.
        if (Math.abs(now - reviewedAt) >= REVIEW_NS
                || Math.abs(overflow - reviewedOverflow) > leeway()) {
            review(now, overflow);
        }
        long needed = Math.min(watches.oldestNeeded(), reader.revision() + 1);
        needed = retained.isEmpty() ? needed : Math.min(needed, retained.firstKey());
        reader.retainFrom(Math.max(needed, abandonedBefore));
        return changesLeft || scheduler.hasWork();
    }

    private long leeway() {
        return heapBytes / 64;
    }

    /**
     * Limits the old data that this node keeps for its clients. Once memory is short, watches that
     * are behind lose their changes. If the overflow still grows, all of it is dropped.
     */
    private void review(long now, long overflow) {
        reviewedAt = now;
        reviewedOverflow = overflow;
        long spare = heapBytes / 8 + Math.max(0, unusedState.getAsLong());
        boolean memoryIsShort = overflow > spare;
        watches.review(now, memoryIsShort);
        readers.review(now, Math.max(heapBytes / 8, spare - overflow));
        leastOverflow = memoryIsShort ? Math.min(leastOverflow, overflow) : Long.MAX_VALUE;
        if (overflow - leastOverflow > leeway()) {
            abandonedBefore = store.reader().oldestRevision();
        }
    }

    /**
     * Keeps the changes from now on readable on this node, until the result is run or memory runs
     * out.
     */
    public Runnable retainHistory() {
        long from = store.reader().revision() + 1;
        retained.merge(from, 1, Integer::sum);
        return () ->
                retained.computeIfPresent(from, (same, calls) -> calls == 1 ? null : calls - 1);
    }

    public Readers readers() {
        return readers;
    }

    /** Returns the memory for reads that sort. */
    public MemoryPool sorting() {
        return sorting;
    }

    public LocalStore store() {
        return store;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public Watches watches() {
        return watches;
    }

    public RenewalBatcher renewals() {
        return renewals;
    }

    /** Describes the store at the given cluster time. */
    public CoordinationStatus status(long nowMs) {
        QueryResult.Totals totals = store.totals();
        return CoordinationStatus.newBuilder()
                .setRevision(totals.revision())
                .setKeys(totals.keys())
                .setOldestRevision(totals.oldest())
                .setHistoryBytes(totals.historyBytes())
                .setHistoryLimitBytes(totals.historyLimit())
                .setLeases(totals.leases())
                .setExpiredLeases(totals.expiredLeases())
                .setHistoryReachMs(Math.max(0, nowMs - totals.historySinceMs()))
                .setHistoryShort(nowMs < totals.historyShortUntilMs())
                .setLocks(totals.locks())
                .setLockWaiters(totals.lockWaiters())
                .setWatches(watches.size())
                .setCancelledWatches(watches.cancelled())
                .build();
    }
}
