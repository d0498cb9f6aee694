package io.raftd.read;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.Declined;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.kv.mvcc.StoreReader;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One read, with the views that it holds. It must be closed. */
public final class Reader implements AutoCloseable {
    private final Readers readers;
    private final Map<Long, KeyView> views = new HashMap<>(2);
    private Consumer<Readers.Loss> lost;
    private @Nullable LeaseView leases;
    private boolean moved = true;
    private long movedAt;
    private boolean closed;

    Reader(Readers readers, Consumer<Readers.Loss> lost) {
        this.readers = readers;
        this.lost = lost;
    }

    /** Returns the store's newest revision. */
    public long revision() {
        return readers.store.reader().revision();
    }

    /** Returns why a client may not read at a revision, or null if it may. */
    public @Nullable Declined check(long revision) {
        return views.containsKey(revision) ? null : readers.store.reader().check(revision);
    }

    /** Returns whether this node can show a revision, even one that clients have compacted. */
    public boolean canShow(long revision) {
        StoreReader store = readers.store.reader();
        return views.containsKey(revision)
                || !store.isDiscarded()
                        && (revision == store.revision()
                                || revision < store.revision()
                                        && revision >= Math.max(1, store.oldestViewable()));
    }

    /** Returns the keys at a revision that this reader {@link #canShow}. */
    public KeyView view(long revision) {
        if (closed) {
            throw new IllegalStateException("the read has ended");
        }
        KeyView view = views.get(revision);
        if (view == null) {
            StoreReader store = readers.store.reader();
            view = store.keys(revision == store.revision() ? 0 : revision);
            views.put(revision, view);
        }
        return view;
    }

    /** Returns the leases as they were at the first call. */
    public LeaseView leases() {
        leases = leases == null ? readers.store.reader().leases() : leases;
        return leases;
    }

    long retainedBytes() {
        long bytes = leases == null ? 0 : leases.retainedBytes();
        for (KeyView view : views.values()) {
            bytes += view.retainedBytes();
        }
        return bytes;
    }

    boolean hasLostView() {
        return views.values().stream().anyMatch(KeyView::isLost);
    }

    /** Closes the views of all other revisions. */
    public void keepOnly(long revision) {
        KeyView kept = requireNonNull(views.remove(revision));
        views.values().forEach(KeyView::close);
        views.clear();
        views.put(revision, kept);
    }

    /** Notes that the read has made progress. */
    public void touch() {
        moved = true;
    }

    /** Passes the read to another owner, who is told if it loses its views. */
    public void handOver(Consumer<Readers.Loss> owner) {
        lost = owner;
        touch();
    }

    public boolean isClosed() {
        return closed;
    }

    boolean isStalled(long now) {
        if (moved) {
            moved = false;
            movedAt = now;
        }
        return now - movedAt > Readers.STALL_NS;
    }

    void lose(Readers.Loss loss) {
        if (!closed) {
            close();
            lost.accept(loss);
        }
    }

    @Override
    public void close() {
        closed = true;
        leases = null;
        readers.open.remove(this);
        views.values().forEach(KeyView::close);
        views.clear();
    }
}
