package io.raftd.server.store;

import com.google.protobuf.ByteString;

import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.work.MemorySemaphore;
import io.raftd.capacity.work.Scheduler;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.read.Readers;
import io.raftd.server.access.Authorizer;
import io.raftd.watch.Watches;

import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What all clients of a node share when they use the store: the scheduler, the open reads, the
 * watches, the authorizer, and the batching of lease renewals.
 */
public final class StoreServices {
    /** The time between two reviews of what reads and watches keep alive, in ns. */
    private static final long REVIEW_NS = 100_000_000;

    /** Writes fill memory faster than that, so each turn pays for the review of this many reads. */
    private static final int REVIEWED_PER_TURN = 32;

    private final LocalStore store;
    private final Readers readers;
    private final MemorySemaphore sorting;

    /** The revisions from which calls have asked to keep the history, and how many calls did. */
    private final TreeMap<Long, Integer> retained = new TreeMap<>();

    private final Scheduler scheduler;
    private final Watches watches;
    private final RenewalBatcher renewals;
    private final Authorizer authorizer;
    private long reviewedAt;
    private int turnsSinceReview;

    public StoreServices(
            LocalStore store,
            Inbox inbox,
            Supplier<NodeStatus> node,
            Supplier<MemoryPlan> plan,
            Runnable requestTurn) {
        authorizer = new Authorizer(store, inbox, node);
        this.store = store;

        sorting = new MemorySemaphore(() -> plan.get().sorts());

        scheduler = new Scheduler(requestTurn);
        readers = new Readers(store);
        watches = new Watches(store, scheduler, plan.get().historyBuffer());
        renewals = new RenewalBatcher(inbox);
    }

    /**
     * Serves reads and watches after a turn of the node. They wait while a snapshot is loaded.
     * Returns whether work is left.
     */
    public boolean runTurn(long now) {
        authorizer.turn(now);
        StoreReader reader = store.reader();
        boolean due = Math.abs(now - reviewedAt) >= REVIEW_NS;
        if (readers.size() > 0
                && (due
                        || reader.isDiscarded()
                        || ++turnsSinceReview > readers.size() / REVIEWED_PER_TURN)) {
            turnsSinceReview = 0;
            readers.review(now, reader.viewBytes());
        }
        renewals.turn(now);
        if (reader.isDiscarded()) {
            return false;
        }
        boolean changesLeft = watches.scan();
        scheduler.runTurn();
        if (due) {
            reviewedAt = now;
            watches.review(now);
        }
        long needed = Math.min(watches.oldestNeeded(), reader.revision() + 1);
        needed = retained.isEmpty() ? needed : Math.min(needed, retained.firstKey());
        reader.retainFrom(needed);
        return changesLeft || scheduler.hasWork();
    }

    /**
     * Keeps the changes from now on readable on this node, until the result is run or disk space
     * runs out.
     */
    public Runnable retainHistory() {
        long from = store.reader().revision() + 1;
        retained.merge(from, 1, Integer::sum);
        return () -> retained.computeIfPresent(from, (_, calls) -> calls == 1 ? null : calls - 1);
    }

    public Authorizer authorizer() {
        return authorizer;
    }

    public Readers readers() {
        return readers;
    }

    /** Returns the memory for reads that sort. */
    public MemorySemaphore sorting() {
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
                .setAuthentication(authorizer.accounts().isEnabled())
                .setWatches(watches.size())
                .setCancelledWatches(watches.cancelled())
                .setLastRestore(
                        totals.lastRestore() == null
                                ? ByteString.EMPTY
                                : Uuids.bytes(totals.lastRestore()))
                .build();
    }
}
