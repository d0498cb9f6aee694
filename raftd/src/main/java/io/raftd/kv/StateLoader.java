package io.raftd.kv;

import io.raftd.accounts.Accounts;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.apply.Restores;
import io.raftd.kv.apply.Restores.Restored;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.apply.StagedRestore.Mark;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistoryLoader;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.history.Ledger;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.LeaseRestart;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.mvcc.LeaseTable.Granted;
import io.raftd.kv.tree.Cell;
import io.raftd.node.port.StateTooLarge;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link KeyValueStore} from the parts that a {@link StateReader} finds in a snapshot. A
 * state that outgrows the heap is only measured from there on, so that the error can give its size.
 */
final class StateLoader implements StateReader.Sink {
    /** How much of a state to keep. */
    enum Depth {
        ALL,
        /**
         * Of the keys only their totals, and nothing of the history or of a restore in progress.
         */
        WITHOUT_DATA,
        NOTHING
    }

    private final HistorySpace space;
    private final StoreHeap heap;
    private final HistoryLoader history;
    private KeyTable table = new KeyTable();
    private final Sessions sessions = new Sessions();
    private KeyTable staged = new KeyTable();
    private final LeaseTable stagedLeases = new LeaseTable(0, 0);
    private boolean tentative;
    private Accounts accounts = Accounts.NONE;
    private long importedAt;
    private Depth depth;
    private LeaseTable leases = new LeaseTable(0, 0);
    private long clusterTimeMs;
    private @Nullable Restored restored;
    private @Nullable StagedRestore staging;
    private @Nullable Trimmed trimmed;
    private long lastChanged;
    private long bytes;
    private long keys;

    /** For a new cluster: tells which leases end, and so which keys to leave out. */
    private @Nullable LeaseRestart restart;

    private long droppedKeys;

    private record Trimmed(long oldest, long firstChanged) {}

    StateLoader(HistorySpace space, StoreHeap heap, Depth depth) {
        this.space = space;
        this.heap = heap;
        this.depth = depth;
        history = new HistoryLoader(space, () -> heap.spare(bytes));
    }

    /**
     * Returns a loader that runs beside a live store, and so leaves the history's files alone until
     * {@link #store}. It drops the state and only checks the rest, if the snapshot contains the
     * history, or if the state outgrows the store's share of the heap.
     */
    static StateLoader tentative(HistorySpace space, StoreHeap heap, boolean keep) {
        StateLoader loader = new StateLoader(space, heap, keep ? Depth.ALL : Depth.NOTHING);
        loader.tentative = true;
        return loader;
    }

    /** Leaves out the keys of the leases that a new cluster does not get. */
    void dropKeysEndedBy(LeaseRestart rule) {
        restart = rule;
    }

    private boolean drops(Cell cell) {
        Granted lease = restart == null || cell.lease() == 0 ? null : leases.get(cell.lease());
        return restart != null && lease != null && leases.ttlAfter(restart, lease) <= 0;
    }

    long droppedKeys() {
        return droppedKeys;
    }

    boolean hasAll() {
        return depth == Depth.ALL;
    }

    private void drop() {
        depth = Depth.NOTHING;
        table = new KeyTable();
        staged = new KeyTable();
        leases = new LeaseTable(0, 0);
    }

    KeyValueStore load(InputStream in) throws IOException {
        return store(read(in));
    }

    StateSummary read(InputStream in) throws IOException {
        StateSummary summary = new StateReader(in, this).read();
        if (!heap.holds(bytes, keys)) {
            throw new StateTooLarge(bytes);
        }
        return summary;
    }

    /** Counts a part, and returns how deep the loader still goes. */
    private Depth count(long partBytes) {
        bytes += partBytes;
        history.fitHeap();
        if (tentative && hasAll() && bytes > heap.spare(0)) {
            drop();
        }
        depth = heap.holds(bytes, keys) ? depth : Depth.NOTHING;
        return depth;
    }

    @Override
    public void clusterTime(long ms) {
        clusterTimeMs = ms;
    }

    @Override
    public void restored(Restored last) {
        restored = last;
    }

    @Override
    public void extension(Accounts stored, long revision) {
        accounts = stored;
        importedAt = revision;
        count(stored.heapBytes());
    }

    @Override
    public void leases(LeaseTable empty) {
        leases = empty;
    }

    @Override
    public void lease(Granted lease) {
        if (count(LeaseTable.LEASE_BYTES + lease.owner().length) != Depth.NOTHING) {
            leases.add(lease);
        }
    }

    @Override
    public void history(long limit, long oldest) {
        if (tentative) {
            drop();
        } else {
            history.beginCopy(limit, oldest);
        }
    }

    @Override
    public void trimmedHistory(long oldest, long firstChanged) {
        trimmed = new Trimmed(oldest, firstChanged);
    }

    @Override
    public void change(byte[] key, long revision, @Nullable Cell before, @Nullable Cell after) {
        if (count(revision == lastChanged ? 0 : Ledger.REVISION_BYTES) == Depth.ALL) {
            history.copy(key, revision, clusterTimeMs, before, after);
        }
        lastChanged = revision;
    }

    @Override
    public void item(byte[] key, Cell cell) throws IOException {
        if (drops(cell)) {
            droppedKeys++;
            return;
        }
        keys++;
        if (count(RestoreTotals.bytes(key, cell.value().length(), cell.lease())) != Depth.NOTHING) {
            checkLease(cell, leases);
        }
        if (depth == Depth.ALL) {
            table.append(key, history.link(key, cell));
            leases.move(key, 0, cell.lease());
        } else {
            table.account(key, cell, 1);
        }
    }

    @Override
    public void session(SessionState session) {
        if (depth != Depth.NOTHING) {
            sessions.add(session);
        }
    }

    @Override
    public void staged(Granted lease) {
        if (count(LeaseTable.LEASE_BYTES) == Depth.ALL) {
            stagedLeases.add(lease);
        }
    }

    @Override
    public void staged(byte[] key, Cell cell) throws IOException {
        keys++;
        if (count(RestoreTotals.bytes(key, cell.value().length(), cell.lease())) == Depth.ALL) {
            checkLease(cell, stagedLeases);
            staged.append(key, cell);
            stagedLeases.move(key, 0, cell.lease());
        }
    }

    @Override
    public void staging(Begin begin, Mark mark) {
        staging = new StagedRestore(begin, staged, stagedLeases, mark);
    }

    private static void checkLease(Cell cell, LeaseTable known) throws IOException {
        if (cell.lease() != 0 && known.get(cell.lease()) == null) {
            throw new IOException("invalid state: a key is attached to the nonexistent lease "
                    + Long.toHexString(cell.lease()));
        }
    }

    /** Returns the store that {@link #read} has found. */
    KeyValueStore store(StateSummary read) {
        History changes = trimmed == null
                ? history.copied(read.revision())
                : history.recover(
                        read.appliedIndex(),
                        read.digest(),
                        trimmed.oldest,
                        trimmed.firstChanged,
                        table.tree(),
                        read.revision());
        KeySpace loaded = new KeySpace(
                table, leases, changes, restored == null ? 0 : restored.before(), read.revision());
        changes.retention().forbidResumingBefore(afterLastReplacement(loaded));
        loaded.advance(read.appliedIndex(), read.clusterTimeMs());
        loaded.setAccounts(accounts);
        return new KeyValueStore(
                space, heap, loaded, new Restores(loaded, restored, staging, importedAt), sessions);
    }

    /**
     * Returns a revision after the last restore, import or start of a new cluster. The only trace
     * of the latter is that the revision is high.
     */
    private long afterLastReplacement(KeySpace loaded) {
        if (loaded.revision() >= KeyValueStore.SKIPPED_REVISIONS) {
            return loaded.oldestRevision();
        }
        long restoredAt = restored == null ? 0 : restored.before() + 1;
        return Math.max(restoredAt, importedAt) + 1;
    }
}
