package io.raftctl.keys.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.TypedKey;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Step;

/**
 * Adds to the {@link Store} what only the {@code raftctl kv} verbs need: errors that explain a
 * missing revision.
 */
record KvRequests(Globals globals, ClusterClient client) {
    static KeySpan key(ByteString key) {
        return KeySpan.newBuilder().setKey(key).build();
    }

    static KeySpan prefix(String prefix) {
        return Txns.span(KeyRange.prefix(prefix.getBytes(UTF_8)));
    }

    /** Returns the condition that a key has this value. */
    static Txn.Compare hasValue(ByteString key, ByteString value) {
        return Txn.Compare.newBuilder()
                .setKeys(key(key))
                .setTarget(Txn.Compare.Target.VALUE)
                .setValue(value)
                .build();
    }

    /** Returns a condition that compares one of a key's numbers, such as its version, with 0. */
    static Txn.Compare comparedWithZero(
            ByteString key, Txn.Compare.Target target, Txn.Compare.Relation relation) {
        return Txn.Compare.newBuilder()
                .setKeys(key(key))
                .setTarget(target)
                .setRelation(relation)
                .build();
    }

    /** Runs a transaction that has puts or deletes. */
    TxnResult write(Txn.Builder txn) {
        TxnResult result = written(
                        client.call(Request.newBuilder().setTxn(txn).build(), ByteString.EMPTY))
                .getTxn();
        if (!result.hasFailedCompare()) {
            globals.invocation().changed();
        }
        return result;
    }

    /** Returns the response to a write, or throws if the write failed. */
    Response written(Outcome outcome) {
        if (!outcome.ok()) {
            throw KvFailures.ofWrite(outcome);
        }
        return outcome.response();
    }

    /** Runs a read-only transaction. */
    TxnResult read(Txn.Builder txn) {
        return read(Request.newBuilder().setTxn(txn), 0).getTxn();
    }

    /** Reads one page of keys. */
    TxnResult.OpResult range(Txn.Range.Builder range, boolean stale) {
        Txn.Builder txn =
                Txn.newBuilder().setStale(stale).addThen(Txn.Op.newBuilder().setRange(range));
        return read(Request.newBuilder().setTxn(txn), range.getRevision())
                .getTxn()
                .getResults(0);
    }

    /** Reads a key as it was at a revision. */
    KeyValue get(String key, long revision, boolean stale) {
        TxnResult.OpResult found = range(
                Txn.Range.newBuilder().setKeys(key(KvCommand.key(key))).setRevision(revision),
                stale);
        if (found.getItemsCount() == 0) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "key '" + key + "' did not exist at revision " + revision)
                    .withNext(Step.run("kv", "history", TypedKey.argument(key)));
        }
        return KeyValue.of(found.getItems(0), revision);
    }

    /**
     * Reads one page of a key's changes, starting at revision {@code from}. If {@code from} is 0,
     * the page starts at the oldest revision in the history. {@code skip} comes from the last page.
     */
    ChangePage changes(ByteString key, long from, int skip) {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder()
                .getReadBuilder()
                .setKeys(key(key))
                .setFrom(from)
                .setSkip(skip)
                .setFragments(true);
        return read(request, from).getChanges();
    }

    private Response read(Request.Builder request, long revision) {
        Outcome outcome = Store.of(client).attempt(request);
        Rejection rejection = outcome.response().getRejection();
        if (rejection.getCause() == Rejection.Cause.FUTURE_REVISION) {
            throw KvFailures.future(revision, rejection.getRevision());
        }
        if (rejection.getCause() == Rejection.Cause.COMPACTED) {
            throw KvFailures.compacted(revision, rejection.getRevision());
        }
        return Failure.check(outcome).response();
    }
}
