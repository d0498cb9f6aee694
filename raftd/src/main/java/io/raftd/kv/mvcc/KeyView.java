package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the store at one revision. Later writes do not change a view, and it does not depend
 * on what the store's history keeps. Opening a view costs O(1). While it is open, writes copy the
 * pages that they change, so close it as soon as possible. Its cursors end with it.
 */
public final class KeyView implements AutoCloseable {
    private final KeysAt keys;
    private final Supplier<History> currentHistory;
    private boolean closed;

    /** Pins the tree and the history of {@code live}. */
    KeyView(KeysAt live, Supplier<History> currentHistory) {
        History history = live.history();
        keys = new KeysAt(
                live.revision(),
                live.tree().pin(),
                live.base(),
                history == null ? null : history.pin());
        this.currentHistory = currentHistory;
    }

    public long revision() {
        return keys.revision();
    }

    public @Nullable Item get(byte[] key) {
        return open().get(key);
    }

    public KeyCursor cursor(KeyRange range) {
        return open().cursor(range);
    }

    public KeyCount count(KeyRange range) {
        return open().count(range);
    }

    private KeysAt open() {
        if (closed) {
            throw new IllegalStateException("the view at revision " + revision() + " is closed");
        }
        return keys;
    }

    /**
     * Estimates the memory that some views keep alive together, although the store has let it go.
     * They must be all open views, because a page that several hold is charged to only one.
     */
    public static long retainedBytes(Iterable<KeyView> views) {
        long pages = 0;
        long changes = 0;
        for (KeyView view : views) {
            History history = view.keys.history();
            pages += view.keys.tree().retainedBytes();
            if (history != null) {
                pages += history.tombstones().retainedBytes();
                changes = Math.max(changes, history.retainedBytes(view.currentHistory.get()));
            }
        }
        return pages + changes;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            keys.tree().unpin();
            if (keys.history() != null) {
                keys.history().unpin();
            }
        }
    }
}
