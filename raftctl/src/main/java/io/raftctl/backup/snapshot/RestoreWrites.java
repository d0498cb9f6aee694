package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.RestorePass.Change;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WideTxn;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.NewLeases;
import io.raftctl.storage.past.OldKey;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the changes of a {@link RestorePass} as ordinary writes. A client may take a key after the
 * pass has read it, so each write can have a condition on its key.
 */
final class RestoreWrites {
    private final Globals globals;
    private final ClusterClient client;
    private final NewLeases leases;
    private final Function<Change, Txn.Compare.@Nullable Builder> condition;
    private long writes;
    private long changes;
    private @Nullable Long revision;

    RestoreWrites(
            Globals globals,
            ClusterClient client,
            Function<Change, Txn.Compare.@Nullable Builder> condition) {
        this.globals = globals;
        this.client = client;
        this.condition = condition;
        leases = new NewLeases(globals.machine(), client);
    }

    /** Returns batches that each fit into one call of {@link #send}. */
    WriteBatches<Change> batches(Consumer<List<Change>> to) {
        return new WriteBatches<>(client, this::operation, to);
    }

    /** Adds a batch to a request and sends it. The pass learns which conditions have failed. */
    void send(Request.Builder request, List<Change> batch, RestorePass pass) {
        List<OldKey> keys = batch.stream()
                .flatMap(change -> Stream.ofNullable(change.old()))
                .toList();
        Outcome outcome = leases.write(
                keys,
                () -> Store.of(client)
                        .attempt(request.setTxn(
                                WideTxn.of(batch.stream().map(this::operation).toList()))));
        TxnResult result = Failure.check(outcome).response().getTxn();
        globals.invocation().changed();
        List<TxnResult.OpResult> results = WideTxn.results(result, batch.size());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).getTxn().hasFailedCompare()) {
                pass.overtaken(batch.get(i));
            }
        }
        revision = result.getRevision();
        writes++;
        changes += batch.size();
    }

    private Txn.Op operation(Change change) {
        KeySpan key = KeySpan.newBuilder().setKey(change.key()).build();
        OldKey old = change.old();
        Txn.Op.Builder write = old == null
                ? Txn.Op.newBuilder().setDelete(Txn.Delete.newBuilder().setKeys(key))
                : Txn.Op.newBuilder().setPut(leases.put(old));
        Txn.Compare.Builder check = condition.apply(change);
        return check == null
                ? write.build()
                : Txn.Op.newBuilder()
                        .setTxn(Txn.newBuilder().addCompares(check.setKeys(key)).addThen(write))
                        .build();
    }

    long writes() {
        return writes;
    }

    long changes() {
        return changes;
    }

    /** Returns the revision of the last write, or null before the first. */
    @Nullable
    Long revision() {
        return revision;
    }
}
