package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.raft.model.EntryType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.stream.Stream;

/**
 * Wraps a key-value store, so that a test can write to the store without a node. The constructor
 * raises the store's feature level to 2, which enables transactions and leases.
 */
public final class DrivenStore {
    private final TestLog log = new TestLog();
    private KeyValueStore store;

    public DrivenStore(KeyValueStore empty) {
        store = empty;
        store.apply(log.raise());
    }

    public void raise(int featureLevel) {
        store.apply(log.raise(featureLevel));
    }

    /** Returns a way to whichever store is current. */
    public LocalStore local() {
        return query -> store.query(query);
    }

    public QueryResult query(Query query) {
        return store.query(query);
    }

    public CommandResult apply(MvccCommand command) {
        return apply(CommandCodec.encode(new Proposal(SessionStamp.NONE, command)));
    }

    public CommandResult apply(byte[] proposal) {
        return store.apply(log.entry(EntryType.COMMAND, proposal));
    }

    /** Writes the keys in one revision, and returns that revision. */
    public long put(int valueBytes, String... keys) {
        Transaction puts = unconditional(Stream.of(keys)
                .map(key -> new TransactionOp.Put(
                        TestLog.bytes(key),
                        new byte[valueBytes],
                        TransactionOp.Expiry.NEVER,
                        0,
                        false))
                .toArray(TransactionOp[]::new));
        return ((TransactionResult) apply(puts)).revision();
    }

    /** Continues as the first state of a new cluster. */
    public void rebuild() {
        store = store.forNewCluster(KeyValueStore.SKIPPED_REVISIONS, (_, ttlMs, _) -> ttlMs);
    }

    /** Runs the writes on another replica, and then installs that replica's snapshot. */
    public void installAfter(Runnable writes) throws IOException {
        KeyValueStore own = store;
        store = TestLog.load(own.view());
        writes.run();
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        store.view().writeTo(snapshot);
        store = (KeyValueStore) own.read(new ByteArrayInputStream(snapshot.toByteArray()));
    }
}
