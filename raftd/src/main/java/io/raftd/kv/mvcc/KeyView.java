package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;

/**
 * The keys of the store at one revision. Later writes do not change a view, and the history keeps
 * what it needs as long as the disk allows. Opening a view costs O(1). While it is open, writes
 * copy the pages that they change, so close it as soon as possible. Its cursors end with it.
 */
public final class KeyView implements AutoCloseable {
    private final KeysAt keys;
    private final Runnable releaseHistory;
    private final KnownCounts counts;
    private boolean closed;

    /** Pins the trees of {@code live}. */
    KeyView(KeysAt live, KnownCounts counts) {
        this.counts = counts;
        KeysAt.Past past = live.past();
        keys = new KeysAt(
                live.revision(),
                live.tree().pin(),
                live.base(),
                past == null ? null : new KeysAt.Past(past.tombstones().pin(), past.values()));
        releaseHistory = past == null ? () -> {} : past.values().hold();
    }

    public long revision() {
        return keys.revision();
    }

    public KeyCursor cursor(KeyRange range) {
        return open().cursor(range);
    }

    public KeyCount count(KeyRange range) {
        return keys.past() == null ? open().count(range) : counts.count(open(), range);
    }

    /** See {@link KeysAt#isLost}. */
    public boolean isLost() {
        return keys.isLost();
    }

    private KeysAt open() {
        if (closed) {
            throw new IllegalStateException("the view at revision " + revision() + " is closed");
        }
        return keys;
    }

    /**
     * Estimates the memory that this view keeps alive, although the store has let it go. A page
     * that several views hold is charged to only one, so the estimates add up.
     */
    public long retainedBytes() {
        KeysAt.Past past = keys.past();
        return keys.tree().retainedBytes()
                + (past == null
                        ? 0
                        : past.tombstones().retainedBytes() + past.values().heapBytes());
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            keys.tree().unpin();
            releaseHistory.run();
            if (keys.past() != null) {
                keys.past().tombstones().unpin();
            }
        }
    }
}
