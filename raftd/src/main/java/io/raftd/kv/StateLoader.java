package io.raftd.kv;

import io.raftd.kv.apply.Restores;
import io.raftd.kv.apply.Restores.Restored;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.apply.StagedRestore.Mark;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.mvcc.History;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.mvcc.LeaseTable.Granted;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Builds a {@link KeyValueStore} from the parts that a {@link StateReader} finds in a snapshot. */
final class StateLoader implements StateReader.Sink {
    private final boolean withData;
    private final KeyTable table = new KeyTable();
    private final Sessions sessions = new Sessions();
    private final KeyTable staged = new KeyTable();

    /** Points from each key to its last change so far. Snapshots do not store these links. */
    private final KeyTree lastChanges = new KeyTree();

    private LeaseTable leases = new LeaseTable(0, 0);
    private History history = new History(0, 0);
    private long clusterTimeMs;
    private @Nullable Restored restored;
    private @Nullable StagedRestore staging;

    /**
     * Creates a loader.
     *
     * @param withData whether to load everything. If false, the loader saves memory by dropping the
     *     items, the items of a restore in progress, and the history of changes. It still computes
     *     the total size and digest of the store's items.
     */
    StateLoader(boolean withData) {
        this.withData = withData;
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
    public void leases(LeaseTable empty) {
        leases = empty;
    }

    @Override
    public void history(History empty) {
        history = empty;
    }

    @Override
    public void lease(Granted lease) {
        leases.add(lease);
    }

    @Override
    public void change(byte[] key, long revision, @Nullable Cell before, @Nullable Cell after) {
        if (withData) {
            lastChanges.update(key, last -> {
                Cell pointer = Cell.pointer(revision, history.end());
                Cell linked = before == null || last == null ? before : before.at(last.position());
                history.add(key, revision, clusterTimeMs, linked, after);
                return after == null ? null : pointer;
            });
        }
    }

    @Override
    public void item(byte[] key, Cell cell) throws IOException {
        if (cell.lease() != 0 && leases.get(cell.lease()) == null) {
            throw new IOException(
                    "state: a key has the unknown lease " + Long.toHexString(cell.lease()));
        }
        if (withData) {
            PackedCell last = lastChanges.find(key);
            table.put(key, last == null ? cell : cell.at(last.position()));
            leases.move(key, 0, cell.lease());
        } else {
            table.account(key, cell, 1);
        }
    }

    @Override
    public void session(SessionState session) {
        sessions.add(session);
    }

    @Override
    public void staged(byte[] key, Cell cell) {
        if (withData) {
            staged.put(key, cell);
        }
    }

    @Override
    public void staging(Begin begin, Mark mark) {
        staging = new StagedRestore(begin, staged, mark);
    }

    /** Returns the loaded store. {@code read} is the result of {@link StateReader#read}. */
    KeyValueStore store(StateSummary read) {
        history.loaded();
        KeySpace keys = new KeySpace(
                table, leases, history, restored == null ? 0 : restored.before(), read.revision());
        keys.advance(read.appliedIndex(), read.clusterTimeMs());
        return new KeyValueStore(keys, new Restores(keys, restored, staging), sessions);
    }
}
