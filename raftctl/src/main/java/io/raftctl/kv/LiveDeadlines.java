package io.raftctl.kv;

import io.raftctl.cluster.Store;
import io.raftctl.offline.LeaseTimes;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds out when the keys of a running cluster expire. */
final class LiveDeadlines {
    /** For more keys than this, one list of all leases is cheaper than a request for each. */
    private static final int SINGLE_READS = 100;

    private final Store store;
    private final LeaseTimes listed;
    private long asked;

    /** {@code scratch} is the directory for temporary files. */
    LiveDeadlines(Store store, Path scratch) {
        this.store = store;
        listed = new LeaseTimes(scratch);
    }

    /**
     * Returns the deadline of a key with a lease, in milliseconds since 1970, or 0 if it is over.
     */
    long of(KeyValue item) {
        if (asked++ == SINGLE_READS) {
            listAll();
        }
        Long deadlineMs = ofLease(item.getLease());
        if (deadlineMs == null) {
            // Each refresh of a key with a time to live replaces its lease.
            TxnResult.OpResult now = store.read(Txn.Range.newBuilder()
                            .setKeys(KvRequests.key(item.getKey()))
                            .setDetail(Txn.Range.Detail.KEYS))
                    .getResults(0);
            long lease = now.getItemsCount() == 0 ? 0 : now.getItems(0).getLease();
            deadlineMs = lease == 0 ? null : ofLease(lease);
        }
        return deadlineMs == null ? 0 : deadlineMs;
    }

    /** The list may lack a lease, because a user sees there only those whose keys it may read. */
    private @Nullable Long ofLease(long id) {
        Long known = listed.get(id);
        if (known != null && known > System.currentTimeMillis()) {
            return known;
        }
        LeaseList found = store.leases(LeaseOp.Read.newBuilder().setId(id));
        return found.getLeasesCount() == 0 ? null : deadlineMs(found.getLeases(0));
    }

    private void listAll() {
        try {
            long after = 0;
            LeaseList page;
            do {
                page = store.leases(LeaseOp.Read.newBuilder().setAfterId(after));
                for (LeaseList.Entry lease : page.getLeasesList()) {
                    after = lease.getId();
                    listed.add(after, deadlineMs(lease));
                }
            } while (page.getMore());
        } finally {
            listed.seal();
        }
    }

    private static long deadlineMs(LeaseList.Entry lease) {
        return System.currentTimeMillis() + lease.getRemainingMs();
    }
}
