package io.raftd.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.Item;
import io.raftd.kv.Query;
import io.raftd.kv.QueryResult;
import io.raftd.kv.Transaction;
import io.raftd.kv.TransactionOp;
import io.raftd.kv.TransactionResult;
import io.raftd.node.Inbox;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.watch.Watches;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Holds two services that all client connections of a node share: the watches on keys, and the
 * batching of lease renewals. Also reports statistics on keys, leases, locks and watches.
 */
public final class Coordination {
    private static final Query LOCKS = new Query.ReadOnly(Transaction.of(new TransactionOp.Range(
            KeyRange.prefix(LockKeys.PREFIX.getBytes(UTF_8)),
            0,
            0,
            TransactionOp.Detail.KEYS,
            false)));

    private final Function<Query, QueryResult> store;
    private final Watches watches;
    private final RenewalBatcher renewals;

    /** Creates the services. {@code store} answers queries from the node's own state. */
    public Coordination(Function<Query, QueryResult> store, Inbox inbox, Runnable requestTurn) {
        this.store = store;
        watches = new Watches(store, requestTurn, Runtime.getRuntime().maxMemory() / 16);
        renewals = new RenewalBatcher(inbox);
    }

    public Watches watches() {
        return watches;
    }

    public RenewalBatcher renewals() {
        return renewals;
    }

    public CoordinationStatus status() {
        QueryResult.Totals totals = watches.totals();
        Set<String> locks = new HashSet<>();
        long waiters = 0;
        for (Item item :
                ((TransactionResult) store.apply(LOCKS)).results().get(0).items()) {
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
