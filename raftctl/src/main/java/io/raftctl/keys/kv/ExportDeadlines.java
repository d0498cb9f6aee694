package io.raftctl.keys.kv;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.LeaseTimes;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.past.PastLeases;
import io.raftctl.storage.past.Revisions;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when the keys of a running cluster expire. The keys of one lease get the same time, so
 * that an import can give them one lease again.
 */
final class ExportDeadlines {
    /** For more leases than this, one list of all is cheaper than a request for each. */
    private static final int SINGLE_READS = 100;

    /** How often a key may get a new lease between the read of the key and that of its lease. */
    private static final int MAX_REFRESHES = 1000;

    private final Globals globals;
    private final ClusterClient client;
    private final Store store;
    private final LongSupplier revision;
    private final boolean ofThePast;
    private final LeaseTimes listed;
    private final Map<Long, Long> asked = new HashMap<>();
    private final KeyTally unknown = new KeyTally(3);
    private long reads;
    private @Nullable PastLeases past;
    private @Nullable CodedException replayFailure;

    /**
     * Prepares to read.
     *
     * @param revision gives the revision of the keys, once the first has been read
     * @param ofThePast whether the user has chosen that revision
     */
    ExportDeadlines(
            Globals globals, ClusterClient client, LongSupplier revision, boolean ofThePast) {
        this.globals = globals;
        this.client = client;
        this.revision = revision;
        this.ofThePast = ofThePast;
        store = Store.of(client);
        listed = new LeaseTimes(RewindableFile.scratch(globals.console().environment()));
    }

    /**
     * Returns the deadline of a key with a lease, in milliseconds since 1970. Returns 0 if it is
     * over, or unknown; see {@link #checkKnown}.
     */
    long of(KeyValue item) {
        Long deadlineMs = ofLease(item.getLease());
        if (deadlineMs == null && !ofThePast) {
            deadlineMs = afterChange(item);
        }
        return deadlineMs == null ? replayed(item) : deadlineMs;
    }

    /**
     * Follows a key that has lost its lease during the export, which is common: each refresh of a
     * key with a time to live replaces the lease. Returns null if the key has become permanent.
     */
    private @Nullable Long afterChange(KeyValue item) {
        Long deadlineMs = null;
        for (int i = 0; i < MAX_REFRESHES && deadlineMs == null; i++) {
            TxnResult.OpResult now = store.read(Txn.Range.newBuilder()
                            .setKeys(KvRequests.key(item.getKey()))
                            .setDetail(Txn.Range.Detail.KEYS))
                    .getResults(0);
            if (now.getItemsCount() == 0) {
                return 0L;
            }
            if (now.getItems(0).getLease() == 0) {
                return null;
            }
            deadlineMs = ofLease(now.getItems(0).getLease());
        }
        return deadlineMs;
    }

    /** Asks the state from just before the next revision, which has the lease's last renewal. */
    private long replayed(KeyValue item) {
        if (past == null && replayFailure == null) {
            try {
                ClusterProbe probe = new ClusterProbe(
                        globals.machine(), client, globals.timeout(Globals.REQUEST_TIMEOUT));
                long next = new Revisions(globals, probe).indexOf(revision.getAsLong() + 1);
                past = new PastLeases(globals, probe, next - 1);
            } catch (CodedException e) {
                Failure.checkInterrupted();
                replayFailure = e;
            }
        }
        if (past == null) {
            unknown.add(item);
            return 0;
        }
        Long deadlineMs = past.deadlineMs(item.getLease());
        return deadlineMs == null ? 0 : deadlineMs;
    }

    /** Fails if some keys were left out, because their deadlines are unknown. */
    void checkKnown() {
        if (replayFailure != null) {
            throw PastLeases.unknown(unknown, replayFailure)
                    .then(Step.note("to import the keys that were exported, first remove the"
                            + " last line of the output with sed '$d'"));
        }
    }

    /** The list may lack a lease, because a user sees there only those whose keys it may read. */
    private @Nullable Long ofLease(long id) {
        Long known = asked.containsKey(id) ? asked.get(id) : listed.get(id);
        if (known != null && known > globals.machine().currentTimeMillis()) {
            return known;
        }
        if (reads++ == SINGLE_READS) {
            listAll();
        }
        if (ofThePast && past != null && reads > SINGLE_READS && known == null) {
            // Only an admin can replay, and an admin's list is complete.
            return listed.get(id);
        }
        LeaseList found = store.leases(LeaseOp.Read.newBuilder().setId(id));
        return asked.compute(
                id, (_, _) -> found.getLeasesCount() == 0 ? null : deadlineMs(found.getLeases(0)));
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

    private long deadlineMs(LeaseList.Entry lease) {
        return globals.machine().currentTimeMillis() + lease.getRemainingMs();
    }
}
