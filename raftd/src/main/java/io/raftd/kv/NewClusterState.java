package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.LeaseRestart;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a serialized state into the initial state of a new cluster. The result is the same as
 * with {@link KeyValueStore#forNewCluster}, but the items are never held in memory.
 *
 * <p>The source is read twice. The first pass validates it, and keeps the small parts that change.
 * The second pass copies the bytes of the items, and parses them only if some must be left out.
 */
public final class NewClusterState {
    private static final int BUFFER_BYTES = 64 << 10;

    private final StateLoader loader = new StateLoader(
            HistorySpace.none(), StoreHeap.UNLIMITED, StateLoader.Depth.WITHOUT_DATA);
    private @Nullable StateReader firstPass;
    private @Nullable LeaseRestart restart;

    /** Begins the first pass. The caller must {@linkplain StateReader#end end} it. */
    public StateReader open(InputStream source, LeaseRestart leases) throws IOException {
        restart = leases;
        loader.dropKeysEndedBy(leases);
        firstPass = StateReader.open(source, loader);
        return firstPass;
    }

    /** Returns how many keys the first pass has left out, because their leases end. */
    public long droppedKeys() {
        return loader.droppedKeys();
    }

    /**
     * Makes the second pass, once, and writes the new cluster's state.
     *
     * @param summary the result of the first pass
     * @param source the state from its start. The caller must check that its bytes are those of the
     *     first pass.
     */
    public void write(
            StateSummary summary, InputStream source, long skippedRevisions, OutputStream to)
            throws IOException {
        StateReader read = requireNonNull(firstPass);
        KeyValueStore store =
                loader.store(summary).forNewCluster(skippedRevisions, requireNonNull(restart));
        StateCodec.write(store.snapshot(), to, out -> {
            out.writeLong(summary.items() - droppedKeys());
            if (droppedKeys() == 0) {
                copy(source, read.itemsStart(), OutputStream.nullOutputStream());
                copy(source, read.itemsEnd() - read.itemsStart(), out);
            } else {
                StateReader.Sink kept = (key, cell) -> {
                    if (cell.lease() == 0 || store.keys().leases().get(cell.lease()) != null) {
                        StateCodec.write(key, cell, true, out);
                    }
                };
                StateReader.open(source, kept).end();
            }
        });
    }

    private static void copy(InputStream in, long bytes, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = bytes; left > 0; ) {
            int n = in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
            if (n == 0) {
                throw new EOFException("the state changed while it was being copied");
            }
            out.write(buffer, 0, n);
            left -= n;
        }
    }
}
