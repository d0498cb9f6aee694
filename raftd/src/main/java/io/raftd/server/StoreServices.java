package io.raftd.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.LocalStore;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.node.port.Inbox;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.watch.Watches;
import io.raftd.work.Scheduler;
import java.util.HashSet;
import java.util.Set;

/**
 * What all clients of a node share when they use the store: the scheduler, the watches, and the
 * batching of lease renewals.
 */
public final class StoreServices {
    private static final Query LOCKS = new Query.ReadOnly(Transaction.of(new TransactionOp.Range(
            KeyRange.prefix(LockKeys.PREFIX.getBytes(UTF_8)),
            0,
            0,
            TransactionOp.Detail.KEYS,
            false)));

    private final LocalStore store;
    private final Scheduler scheduler;
    private final Watches watches;
    private final RenewalBatcher renewals;

    public StoreServices(LocalStore store, Inbox inbox, Runnable requestTurn) {
        this.store = store;
        scheduler = new Scheduler(requestTurn);
        watches = new Watches(store, requestTurn, Runtime.getRuntime().maxMemory() / 16);
        renewals = new RenewalBatcher(inbox);
    }

    /** Serves reads and watches after a turn of the node. Returns whether work is left. */
    public boolean runTurn() {
        watches.deliver();
        scheduler.runTurn();
        return scheduler.hasWork();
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

    public CoordinationStatus status() {
        QueryResult.Totals totals = store.totals();
        Set<String> locks = new HashSet<>();
        long waiters = 0;
        for (Item item :
                ((TransactionResult) store.query(LOCKS)).results().get(0).items()) {
            String name = LockKeys.name(new String(item.key(), UTF_8));
            waiters += name == null || locks.add(name) ? 0 : 1;
        }
        return CoordinationStatus.newBuilder()
                .setRevision(totals.revision())
                .setKeys(totals.keys())
                .setOldestRevision(totals.oldest())
                .setHistoryBytes(totals.historyBytes())
                .setHistoryLimitBytes(totals.historyLimit())
                .setLeases(totals.leases())
                .setExpiredLeases(totals.expiredLeases())
                .setLocks(locks.size())
                .setLockWaiters(waiters)
                .setWatches(watches.size())
                .setCancelledWatches(watches.cancelled())
                .build();
    }
}
