package io.raftd.watch;

import io.raftd.keys.KeyRange;
import io.raftd.kv.LocalStore;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.QueryResult.Changes;
import io.raftd.kv.command.QueryResult.Totals;
import io.raftd.watch.Watch.State;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds all watches of one node, and delivers the store's changes to their watchers. A "current"
 * watch receives changes as they are applied. A "lagging" watch first catches up from the store's
 * history. A lagging watch is "blocked" while its watcher has no room for more changes.
 *
 * <p>The store must report each change to {@link #changed}. {@link #deliver} must run after each
 * turn of the node's event loop. Use this class only on the event loop.
 */
public final class Watches {
    /**
     * A watch ends if more than this many bytes of changes arrive while its watcher has no room.
     */
    public static final long MAX_WAITING_BYTES = Query.Changes.MAX_BYTES;

    private static final int PAGES_PER_TURN = 32;

    /** The approximate heap size of a watch without its keys. */
    private static final int WATCH_BYTES = 512;

    private final LocalStore store;
    private final Runnable requestTurn;
    private final long maxBytes;
    private final WatchIndex index = new WatchIndex();
    private final Set<Watch> open = new LinkedHashSet<>();
    private final Set<Watch> lagging = new LinkedHashSet<>();
    private List<Watch> touched = new ArrayList<>();
    private long bytes;
    private long cancelled;

    /** The revision up to which current watches have delivered their changes. */
    private long delivered;

    /** The revision up to which the store has reported its changes without a gap. */
    private long reported;

    /**
     * Creates an empty set of watches.
     *
     * @param store answers queries from the node's own state
     * @param maxBytes how much memory all watches together may use
     */
    public Watches(LocalStore store, Runnable requestTurn, long maxBytes) {
        this.store = store;
        this.requestTurn = requestTurn;
        this.maxBytes = maxBytes;
    }

    public int size() {
        return open.size();
    }

    /** Returns the number of watches that have ended because their watcher was too slow. */
    public long cancelled() {
        return cancelled;
    }

    /**
     * Opens a watch, or returns null if the watches would exceed their memory limit. The watcher is
     * first called by the next {@link #deliver}.
     *
     * @param from the first revision to deliver, or 0 to start with the store's next revision
     * @param previous whether the watcher also sends each key's previous item to its client
     */
    public @Nullable Watch open(KeyRange keys, long from, boolean previous, Watcher watcher) {
        if (bytes + bytes(keys) > maxBytes) {
            return null;
        }
        long revision = store.totals().revision();
        if (open.isEmpty()) {
            delivered = revision;
            reported = revision;
        }
        Watch watch = new Watch(keys, from == 0 ? revision + 1 : from, previous, watcher);
        bytes += bytes(keys);
        open.add(watch);
        index.add(watch);
        if (watch.next <= revision) {
            lag(watch, watch.next);
            requestTurn.run();
        }
        return watch;
    }

    private static long bytes(KeyRange keys) {
        return WATCH_BYTES + 2L * keys.key().length + keys.end().length;
    }

    /** Ends a watch, unless it has ended already. Its watcher is not called again. */
    public void close(Watch watch) {
        if (open.remove(watch)) {
            bytes -= bytes(watch.keys);
            index.remove(watch);
            lagging.remove(watch);
            watch.state = State.CLOSED;
        }
    }

    /**
     * Returns the revision up to which an open watch has delivered all changes that it asked for.
     */
    public long through(Watch watch) {
        return watch.isCurrent() ? Math.max(delivered, watch.next - 1) : watch.next - 1;
    }

    /** Requests a turn of the event loop, in which blocked watches check for room again. */
    public void resume() {
        if (!lagging.isEmpty()) {
            requestTurn.run();
        }
    }

    public void changed(Change change) {
        if (!open.isEmpty()) {
            reported += change.revision() == reported + 1 ? 1 : 0;
            index.forEach(change.key(), watch -> collect(watch, change));
        }
    }

    private void collect(Watch watch, Change change) {
        if (watch.state == State.LAGGING || change.revision() < watch.next) {
            return;
        }
        if (watch.isCurrent() && watch.waitingBytes <= MAX_WAITING_BYTES) {
            if (watch.collected.isEmpty()) {
                touched.add(watch);
            }
            watch.collected.add(change);
        }
        watch.waitingBytes += change.bytes(watch.previous);
    }

    /**
     * Delivers the changes of the last turn, and reads a limited number of history pages for the
     * lagging watches.
     */
    public void deliver() {
        if (open.isEmpty()) {
            touched.clear();
            return;
        }
        Totals now = store.totals();
        if (reported != now.revision()) {
            // A snapshot or a restore has moved the revision without reporting changes.
            open.stream().filter(Watch::isCurrent).forEach(watch -> lag(watch, through(watch) + 1));
        }
        List<Watch> due = touched;
        touched = new ArrayList<>();
        for (Watch watch : due) {
            if (watch.isCurrent()) {
                deliverCollected(watch, now);
            }
        }
        delivered = now.revision();
        reported = now.revision();
        catchUp();
    }

    private void deliverCollected(Watch watch, Totals now) {
        List<Change> changes = watch.collected;
        if (watch.waitingBytes > MAX_WAITING_BYTES || !watch.watcher.hasRoom(watch.waitingBytes)) {
            lag(watch, changes.get(0).revision());
        } else {
            watch.collected = new ArrayList<>();
            send(watch, new Changes(changes, now.revision(), now.revision(), now.oldest()));
        }
    }

    private void lag(Watch watch, long next) {
        watch.next = next;
        watch.state = State.LAGGING;
        watch.collected = new ArrayList<>();
        watch.waitingBytes = 0;
        lagging.add(watch);
    }

    private void catchUp() {
        int pages = 0;
        for (Watch watch : List.copyOf(lagging)) {
            if (watch.state == State.CLOSED) {
                continue;
            }
            if (!watch.watcher.hasRoom(watch.blockedPageBytes)) {
                block(watch);
            } else if (pages++ < PAGES_PER_TURN) {
                readPage(watch);
            }
        }
        if (pages > 0) {
            resume();
        }
    }

    private void block(Watch watch) {
        watch.state = State.BLOCKED;
        if (watch.waitingBytes > MAX_WAITING_BYTES && !(watch.watcher instanceof Watcher.Patient)) {
            cancelled++;
            close(watch);
            watch.watcher.tooSlow();
        }
    }

    private void readPage(Watch watch) {
        QueryResult result = store.query(new Query.Changes(watch.keys, watch.next, watch.previous));
        if (!(result instanceof Changes page)) {
            close(watch);
            watch.watcher.compacted(result.revision());
            return;
        }
        watch.blockedPageBytes = page.changes().stream()
                .mapToLong(change -> change.bytes(watch.previous))
                .sum();
        if (!watch.watcher.hasRoom(watch.blockedPageBytes)) {
            block(watch);
            return;
        }
        // A watch that still lags moves to the end, so that all watches get their turn.
        lagging.remove(watch);
        watch.state = State.CURRENT;
        if (page.through() < page.revision()) {
            lag(watch, watch.next);
        }
        send(watch, page);
    }

    private static void send(Watch watch, Changes page) {
        watch.next = Math.max(watch.next, page.through() + 1);
        watch.waitingBytes = 0;
        watch.blockedPageBytes = 0;
        if (!page.changes().isEmpty()) {
            watch.watcher.changes(page);
        }
    }
}
