package io.raftd.kv.mvcc;

/**
 * The store's history up to one revision. Nothing is added to a view or dropped from it. Opening a
 * view costs O(1). Close it as soon as possible; its cursors end with it.
 */
public final class HistoryView implements AutoCloseable {
    private final History history;
    private final long revision;
    private final long oldestRevision;
    private final long base;

    private boolean closed;

    HistoryView(KeySpace keys) {
        history = keys.history().pin();
        revision = keys.revision();
        oldestRevision = keys.oldestReadable();
        base = keys.base();
    }

    public long revision() {
        return revision;
    }

    /** Returns the revision from which this view has every change. */
    public long oldestRevision() {
        return oldestRevision;
    }

    /**
     * Returns a cursor over the changes from a revision on. A revision and an index within it name
     * the same change in every view and on every node.
     *
     * @param from at least {@link #oldestRevision}, or 0 for that revision
     * @param skip how many changes of that revision to leave out
     */
    public ChangeCursor cursor(long from, long skip) {
        if (closed) {
            throw new IllegalStateException("the view at revision " + revision + " is closed");
        }
        if (from != 0 && from < oldestRevision) {
            throw new IllegalArgumentException(
                    "revision " + from + " is older than the oldest, " + oldestRevision);
        }
        return new ChangeCursor(history, base, history.positionOf(from), skip);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            history.unpin();
        }
    }
}
