package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.RestorePass.Change;
import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.RestoreSource;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;

import java.util.BitSet;
import java.util.function.Consumer;

/**
 * The part of a whole restore that concerns expiring keys. The commit carries only permanent keys,
 * and keeps every key that has a lease. So ordinary writes follow it. They bring back the backup's
 * expiring keys, and those permanent ones that an expiring key has shadowed.
 */
final class ExpiringKeys {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    private final Globals globals;
    private final RestoreSource source;

    /**
     * The positions of the backup's keys that the plan has found shadowed. If such a key is absent
     * after the commit, it has expired. Any other permanent key was then deleted by a client.
     */
    private final BitSet shadowed = new BitSet();

    ExpiringKeys(Globals globals, RestoreSource source) {
        this.globals = globals;
        this.source = source;
    }

    /**
     * Finds out what the restore will leave alone. With {@code values}, the result also counts all
     * changes, at the price of reading the whole state.
     */
    RestorePass plan(Store store, boolean values) {
        RestorePass pass = new RestorePass(globals, source);
        if (values || hasLeases(store)) {
            pass.run(store, ALL, values ? Txn.Range.Detail.FULL : Txn.Range.Detail.KEYS, change -> {
                if (change.now() != null && change.now().getLease() != 0) {
                    shadowed.set(Math.toIntExact(change.position()));
                }
            });
        }
        return pass;
    }

    private static boolean hasLeases(Store store) {
        return store.leases(LeaseOp.Read.newBuilder()).getLeasesCount() > 0;
    }

    /** Makes the writes after the commit, and spares every key that was written since. */
    RestorePass restore(ClusterClient client, long commitRevision) {
        client.setLaterTimeout(globals.timeout(Job.STALL_TIMEOUT));
        RestorePass pass = new RestorePass(globals, source);
        RestoreWrites writes = new RestoreWrites(
                globals,
                client,
                _ -> Txn.Compare.newBuilder()
                        .setTarget(Txn.Compare.Target.MOD_REVISION)
                        .setRelation(Txn.Compare.Relation.LESS)
                        .setNumber(commitRevision));
        long total = source.expiringKeys() + shadowed.cardinality();
        WriteBatches<Change> batches = writes.batches(batch -> {
            writes.send(Request.newBuilder(), batch, pass);
            globals.progress().show(writes.changes(), total, "Restoring the expiring keys");
        });
        Consumer<Change> toBatches = change -> {
            if (isDue(change, commitRevision)) {
                batches.add(change, change.key(), change.value());
            }
        };
        try {
            if (hasLeases(Store.of(client))) {
                pass.run(Store.of(client), ALL, Txn.Range.Detail.KEYS, toBatches);
            } else if (total > 0) {
                pass.runAlone(toBatches);
            }
            batches.flush();
            return pass;
        } catch (CodedException e) {
            throw Job.partlyDone(
                    "the restore stopped partway: it restored all permanent keys, but only "
                            + writes.changes() + " of the expiring keys",
                    Failure.of(e));
        }
    }

    private boolean isDue(Change change, long commitRevision) {
        if (change.now() != null) {
            return change.now().getModRevision() < commitRevision;
        }
        return change.old() != null && change.old().expires()
                || shadowed.get(Math.toIntExact(change.position()));
    }
}
