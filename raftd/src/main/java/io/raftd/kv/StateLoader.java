package io.raftd.kv;

import io.raftd.kv.ChangeHistory.Kept;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.Items.Restored;
import io.raftd.kv.Items.Sums;
import io.raftd.kv.LeaseTable.Granted;
import io.raftd.kv.StagedRestore.Mark;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Pair;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link KeyValueStore} from a snapshot. A {@link StateReader} parses the snapshot and
 * passes each part, such as an item, a lease or a session, to this loader.
 */
final class StateLoader implements StateReader.Sink {
    private final boolean withData;
    private final OrderedMap.Builder<Cell> cells = new OrderedMap.Builder<>();
    private final Sessions sessions = new Sessions();
    private final OrderedMap.Builder<Cell> staged = new OrderedMap.Builder<>();
    private LeaseTable leases = new LeaseTable(0, 0);
    private ChangeHistory history = new ChangeHistory(0, 0);
    private long itemsDigest;
    private long itemsBytes;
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
    public void restored(Restored last) {
        restored = last;
    }

    @Override
    public void leases(LeaseTable empty) {
        leases = empty;
    }

    @Override
    public void history(ChangeHistory empty) {
        history = empty;
    }

    @Override
    public void lease(Granted lease) {
        leases.add(lease);
    }

    @Override
    public void change(Kept change) {
        if (withData) {
            history.add(change);
        }
    }

    @Override
    public void item(byte[] key, Cell cell) throws IOException {
        if (cell.lease() != 0 && leases.get(cell.lease()) == null) {
            throw new IOException(
                    "state: a key has the unknown lease " + Long.toHexString(cell.lease()));
        }
        if (withData) {
            cells.add(key, cell);
            leases.move(key, 0, cell.lease());
        }
        itemsDigest += cell.hash();
        itemsBytes += Pair.bytes(key, cell.value());
    }

    @Override
    public void session(SessionState session) {
        sessions.add(session);
    }

    @Override
    public void staged(byte[] key, Cell cell) {
        if (withData) {
            staged.add(key, cell);
        }
    }

    @Override
    public void staging(Begin begin, Mark mark) {
        staging = new StagedRestore(begin, staged.build(), mark);
    }

    /** Returns the loaded store. {@code read} is the result of {@link StateReader#read}. */
    KeyValueStore store(StateSummary read) {
        long revision = read.revision() - (restored == null ? 0 : restored.before());
        Items items = new Items(
                cells.build(), revision, new Sums(itemsDigest, itemsBytes), restored, staging);
        return new KeyValueStore(
                items.with(leases, history), sessions, read.appliedIndex(), read.clusterTimeMs());
    }
}
