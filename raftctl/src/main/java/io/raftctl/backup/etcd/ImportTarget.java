package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.keys.Protection;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WideTxn;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.StateSpace;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads and writes keys in the raftd cluster that is the target of an import from etcd. */
final class ImportTarget implements AutoCloseable {
    private final ClusterClient client;
    private final Store raftd;
    private final KeyRange range;
    private final ImportedLeases leases;
    private long written;

    ImportTarget(ClusterClient client, KeyRange range) {
        this.client = client;
        raftd = Store.besideEtcd(client);
        this.range = range;
        leases = new ImportedLeases(client);
    }

    long revision() {
        return raftd.read(Txn.Range.newBuilder().setKeys(Txns.span(range)).setLimit(1))
                .getRevision();
    }

    KeyCursor<KeyValue> keys() {
        return KeyCursor.over(
                range, span -> raftd.read(Txn.Range.newBuilder().setKeys(span)).getResults(0));
    }

    boolean isProtected() {
        return Protection.isOn(raftd);
    }

    AccountList accounts() {
        return raftd.accounts();
    }

    /**
     * What raftd says about an exact import.
     *
     * @param obstacle why it takes none, or null if it takes one
     * @param importedAt the revision up to which its keys come from an earlier one, or 0
     */
    record Readiness(@Nullable String obstacle, long importedAt) {}

    /** Asks whether raftd takes an exact import. Changes nothing. */
    Readiness readiness() {
        Outcome outcome = checkImport();
        return new Readiness(
                obstacle(outcome),
                outcome.ok()
                        ? outcome.response().getWritten().getRevision()
                        : outcome.response().getRejection().getImportedRevision());
    }

    /** Returns whether the caller may {@link #advance}. */
    boolean canAdvance() {
        Outcome outcome = checkImport();
        return outcome.code() == ErrorCode.COMPARE_FAILED || obstacle(outcome) == null;
    }

    StateSpace space() {
        return StateSpace.of(raftd);
    }

    private Outcome checkImport() {
        return attempt(Restore.newBuilder().setCheckImport(Restore.Check.getDefaultInstance()));
    }

    /** Raises raftd's revision. */
    void advance(long revision) {
        Failure.check(attempt(Restore.newBuilder()
                .setAdvance(Restore.Advance.newBuilder().setRevision(revision))));
    }

    private Outcome attempt(Restore.Builder step) {
        step.setId(Uuids.bytes(UUID.randomUUID()));
        return raftd.attempt(Request.newBuilder().setRestore(step));
    }

    private static @Nullable String obstacle(Outcome outcome) {
        return switch (outcome.code()) {
            case OK -> null;
            case COMPARE_FAILED -> "clients have written to raftd";
            case DENIED -> "you are not an admin of raftd";

            default -> throw Failure.of(outcome);
        };
    }

    /** Fails if a key or its value is beyond raftd's limits. */
    void checkSize(KeyValue item) {
        if (item.getKey().size() > Command.MAX_KEY_BYTES) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(item.getKey()) + " is too long: "
                                    + item.getKey().size() + " bytes; the limit is "
                                    + Command.MAX_KEY_BYTES)
                    .withNext("delete the key in etcd, or leave it out with --prefix");
        }
        int limit = Math.min(client.maxRequest(), CommandCodec.MAX_PAIR_BYTES);
        if (item.getKey().size() + item.getValue().size() > limit) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(item.getKey())
                                    + " and its value exceed the limit of " + Phrases.size(limit))
                    .withNext("restart the nodes with a larger --max-request");
        }
    }

    ImportedLeases leases() {
        return leases;
    }

    /** Returns the write of a key, on condition that raftd's is not newer than {@code checked}. */
    static Txn.Op put(KeyValue item, long checked) {
        Txn.Put.Builder put = Txn.Put.newBuilder().setKey(item.getKey()).setValue(item.getValue());
        if (item.getLease() != 0) {
            put.setLease(item.getLease());
        }
        Txn.Compare.Builder unchanged = Txn.Compare.newBuilder()
                .setKeys(KeySpan.newBuilder().setKey(item.getKey()))
                .setTarget(Txn.Compare.Target.MOD_REVISION)
                .setRelation(Txn.Compare.Relation.LESS)
                .setNumber(checked + 1);
        Txn.Builder txn = Txn.newBuilder()
                .addCompares(unchanged)
                .addThen(Txn.Op.newBuilder().setPut(put));
        return Txn.Op.newBuilder().setTxn(txn).build();
    }

    /** Returns batches that send the writes of {@link #put}, and fail if a condition does. */
    WriteBatches<Txn.Op> batches() {
        return new WriteBatches<>(client, put -> put, this::write);
    }

    private void write(List<Txn.Op> puts) {
        Outcome outcome = Store.of(client).attempt(WideTxn.of(puts));
        if (outcome.code() == ErrorCode.TOO_LARGE) {
            throw Failure.of(outcome)
                    .withMessage("raftd rejected the write of the key " + key(puts.getFirst())
                            + " as too large")
                    .withNext("restart the nodes with a larger --max-request");
        }
        if (outcome.code() == ErrorCode.STATE_FULL) {
            throw Failure.of(outcome)
                    .withNext("restart the nodes with a larger heap or --max-state");
        }
        // The answer to a retry has no results. The import's last comparison then finds a conflict.
        List<TxnResult.OpResult> results =
                WideTxn.results(Failure.check(outcome).response().getTxn(), puts.size());
        List<Txn.Op> conflicts = IntStream.range(0, results.size())
                .filter(i -> results.get(i).getTxn().hasFailedCompare())
                .mapToObj(puts::get)
                .toList();
        written += puts.size() - conflicts.size();
        if (!conflicts.isEmpty()) {
            throw new Failure(
                            ErrorCode.COMPARE_FAILED,
                            "another client wrote " + key(conflicts.getFirst())
                                    + " during the import")
                    .withNext("stop the clients that write these keys to raftd");
        }
    }

    /** Returns the number of keys written so far. */
    long written() {
        return written;
    }

    private static String key(Txn.Op put) {
        return KeyTally.quote(put.getTxn().getThen(0).getPut().getKey());
    }

    @Override
    public void close() {
        leases.close();
    }
}
