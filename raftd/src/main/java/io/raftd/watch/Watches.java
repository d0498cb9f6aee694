package io.raftd.watch;

import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Lane;
import io.raftd.capacity.work.Scheduler;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.watch.Watch.State;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All watches of one node. {@link #scan} must run after each turn of the node, and the history must
 * be kept from {@link #oldestNeeded} on. Use this class only on the event loop.
 */
public final class Watches {
    /** A client that has no space for this long no longer holds the history back, in ns. */
    public static final long STALL_NS = 5_000_000_000L;

    /** The same for a client in the middle of a large revision. */
    public static final long LONG_STALL_NS = 60_000_000_000L;

    /** The work of one {@link #scan}. It has to keep up with whatever a turn can apply. */
    private static final long SCAN_WORK = 4L * Scheduler.TURN;

    final WatchPageCache pages;

    private final LocalStore store;
    private final PastScans resuming;
    private final Lane reviews;
    private final WatchFeed internal;
    private final WatchIndex index = new WatchIndex();

    /** The watches that are not idle. */
    private final LinkedHashSet<Watch> unsettled = new LinkedHashSet<>();

    private @Nullable HistoryScan scan;
    private @Nullable Waking waking;
    private @Nullable Review review;

    /** The revision up to which the new changes have been scanned. */
    private long scanned;

    /** No unsettled watch that holds the history back needs an older revision. */
    private long held = Long.MAX_VALUE;

    private int size;
    private long cancelled;

    public Watches(LocalStore store, Scheduler scheduler, long cacheBytes) {
        this.store = store;
        pages = new WatchPageCache(store, cacheBytes);
        resuming = new PastScans(store, scheduler.lane(), cacheBytes, this::horizon, this::settle);
        reviews = scheduler.lane();
        internal = feed(scheduler.lane()::submit, () -> true);
    }

    /**
     * Returns a feed for a client.
     *
     * @param lane runs the feed's jobs in the client's lane
     * @param hasSpace whether the client can take a page. After returning false, the owner must
     *     call {@link WatchFeed#resume} when it can.
     */
    public WatchFeed feed(Consumer<Job> lane, BooleanSupplier hasSpace) {
        return new WatchFeed(this, lane, hasSpace);
    }

    /** Opens a watch whose watcher sends nothing to a client, and so always has space. */
    public Watch open(KeyRange keys, long from, Watcher watcher) {
        return internal.open(keys, from, false, watcher);
    }

    Watch open(WatchFeed feed, KeyRange keys, long from, boolean previous, Watcher watcher) {
        StoreReader reader = store.reader();
        if (size++ == 0) {
            scanned = reader.revision();
            scan = null;
            waking = null;
        }
        WatchedRange range = index.add(new WatchedRange(keys));
        range.watches++;
        Watch watch = new Watch(range, reader.watchStart(from), previous, feed, watcher);
        watch.refused = watch.next.revision() < reader.oldestRevision()
                && watch.next.revision() <= reader.revision()
                && !GapProof.isAllowed(watch, reader);
        if (watch.refused || needsProof(watch)) {
            fallBehind(watch);
        } else {
            start(watch);
        }
        return watch;
    }

    /** Has the changes from a watch's position on searched for it. */
    private void start(Watch watch) {
        if (watch.next.revision() <= horizon()) {
            unsettle(watch);
            resuming.add(watch);
        } else {
            settle(watch);
        }
    }

    /** Returns the last revision that the scan of new changes has begun on. */
    private long horizon() {
        return scan == null ? scanned : scan.through;
    }

    /** Ends a watch, unless it has ended already. Its watcher is not called again. */
    public void close(Watch watch) {
        if (watch.state != State.CLOSED) {
            watch.state = State.CLOSED;
            size--;
            unsettled.remove(watch);
            resuming.remove(watch);
            watch.feed.remove(watch);
            watch.range.idle.remove(watch);
            if (--watch.range.watches == 0) {
                index.remove(watch.range);
            }
        }
    }

    public int size() {
        return size;
    }

    /** Returns the number of watches that lost their changes because their client did not read. */
    public long cancelled() {
        return cancelled;
    }

    /** Counts watches that end with their connection, because its client reads nothing. */
    public void countCancelled(int watches) {
        cancelled += watches;
    }

    /** Returns the revision up to which an open watch has delivered all of its changes. */
    public long through(Watch watch) {
        return Math.max(watch.isCurrent() ? scanned : 0, watch.next.revision() - 1);
    }

    /**
     * Looks at the changes that were applied since the last call, and has their watches served.
     * Returns whether changes are left for the next turn.
     */
    public boolean scan() {
        if (unsettled.isEmpty()) {
            pages.clear();
            held = Long.MAX_VALUE;
        }
        if (size == 0) {
            return false;
        }
        StoreReader reader = store.reader();
        if (scan == null && scanned >= reader.revision()) {
            return false;
        }
        HistoryScan current =
                scan == null ? new HistoryScan(index, scanned + 1, reader.revision(), 0) : scan;
        scan = current;
        WorkBudget budget = new WorkBudget(SCAN_WORK);
        if (waking == null && current.advance(reader, budget)) {
            waking = new Waking(current);
        }
        if (waking != null && waking.advance(new WorkBudget(SCAN_WORK))) {
            scan = null;
            waking = null;
            scanned = current.through;
        }
        return scanned < reader.revision() && !budget.isWaiting();
    }

    /** Wakes the idle watches of the ranges in which a finished scan has found changes. */
    private final class Waking {
        private final Iterator<Map.Entry<WatchedRange, Span>> changed;
        private @Nullable Round round;

        Waking(HistoryScan finished) {
            changed = finished.spans().entrySet().iterator();
        }

        /** Continues until the budget is used up. Returns whether all are awake. */
        boolean advance(WorkBudget budget) {
            while (!budget.isUsedUp() && (round == null || round.advance(budget))) {
                if (!changed.hasNext()) {
                    return true;
                }
                var next = changed.next();
                Span span = next.getValue();
                next.getKey().lastChange = span.last();
                round = new Round(next.getKey().idle, watch -> wake(watch, span));
                budget.spend(WorkBudget.KEY / 4);
            }
            return false;
        }
    }

    private void wake(Watch watch, Span span) {
        if (!watch.next.isAfter(span.last())) {
            watch.range.idle.remove(watch);
            watch.next = watch.next.atLeast(span.first);
            fallBehind(watch);
        }
    }

    /** Makes a watch idle, or queues it if it has more to deliver. */
    void settle(Watch watch) {
        Position last = watch.readUpTo();
        if (watch.needsScan()) {
            resuming.add(watch);
        } else if (last == null) {
            watch.state = State.IDLE;
            unsettled.remove(watch);
            watch.range.idle.add(watch);
        } else if (!watch.readsThePast()
                && watch.next.index() == 0
                && resuming.distance(watch) > 0) {
            // The rest has left the heap. One scan of it is cheaper than one for each watch.
            resuming.add(watch);
        } else {
            fallBehind(watch);
        }
    }

    private void fallBehind(Watch watch) {
        watch.state = State.BEHIND;
        unsettle(watch);
        watch.feed.add(watch);
    }

    private void unsettle(Watch watch) {
        boolean added = unsettled.add(watch);
        if (!watch.refused) {
            held = Math.min(held, watch.next.revision());
            if (review != null && added) {
                review.hold(watch.next.revision());
            }
        }
    }

    /** Delivers one page of a watch that is behind. */
    void deliverPage(Watch watch, WorkBudget budget) {
        if (!watch.refused && needsProof(watch)) {
            crossGap(watch, budget);
            return;
        }
        watch.proof = null;
        Position last = watch.refused ? null : watch.readUpTo();
        if (last != null && watch.withinRevision) {
            last = last.atMost(Position.endOf(watch.next.revision()));
        }
        WatchPage page = last == null ? null : pages.read(watch, watch.next, last, budget);
        if (last == null || page == null) {
            endAsCompacted(watch);
            return;
        }
        boolean due = !page.changes().isEmpty() || watch.withinRevision && !page.isFragment();
        if (due && page.isFragment() && !watch.withinRevision) {
            watch.state = State.PAUSED;
            if (watch.watcher.takeWhole(new LargeRevision(this, watch, last))) {
                return;
            }
        }
        watch.withinRevision = page.isFragment() && (due || watch.withinRevision);
        watch.next = page.next;
        settle(watch);
        if (due) {
            watch.watcher.changes(page);
        }
    }

    private boolean needsProof(Watch watch) {
        StoreReader reader = store.reader();
        return watch.next.revision() < reader.oldestRetained() && GapProof.isAllowed(watch, reader);
    }

    /** Takes a watch past the dropped revisions, or ends it. This may need several calls. */
    private void crossGap(Watch watch, WorkBudget budget) {
        StoreReader reader = store.reader();
        if (watch.proof == null || watch.proof.through() + 1 < reader.oldestRetained()) {
            watch.proof = new GapProof(watch, reader, budget);
        }
        if (!watch.proof.advance(budget)) {
            fallBehind(watch);
            return;
        }
        WatchPage page = watch.proof.page();
        watch.proof = null;
        if (page == null) {
            endAsCompacted(watch);
            return;
        }
        budget.spend(page.bytes());
        watch.next = page.next;
        start(watch);
        if (!page.changes().isEmpty()) {
            watch.watcher.changes(page);
        }
    }

    private void endAsCompacted(Watch watch) {
        close(watch);
        watch.watcher.compacted(store.reader().oldestRevision());
    }

    /** Returns the oldest revision that the node should keep for the watches. */
    public long oldestNeeded() {
        return size == 0 ? Long.MAX_VALUE : Math.min(held, scanned + 1);
    }

    /** Decides again which watches hold the history back. Call this regularly. */
    public void review(long now) {
        if (review == null) {
            Review started = new Review(now);
            review = started;
            if (started.run(new WorkBudget(SCAN_WORK))) {
                reviews.submit(started);
            }
        }
    }

    /** One look at each unsettled watch. The history stays held as before until it is complete. */
    private final class Review implements Job {
        private final Round round = new Round(unsettled, this::visit);
        private final long now;
        private final long compacted = store.reader().oldestRevision();
        private final long oldest;
        private long oldestHeld = Long.MAX_VALUE;

        Review(long now) {
            this.now = now;
            oldest = store.reader().oldestRetained();
        }

        @Override
        public boolean run(WorkBudget budget) {
            if (!round.advance(budget)) {
                return true;
            }
            held = oldestHeld;
            review = null;
            return false;
        }

        void hold(long revision) {
            oldestHeld = Math.min(oldestHeld, revision);
        }

        private void visit(Watch watch) {
            long needed = watch.proof == null ? watch.next.revision() : watch.proof.through() + 1;
            boolean stalled = watch.state == State.BEHIND
                    && watch.feed.isStalled(now, watch.withinRevision ? LONG_STALL_NS : STALL_NS);
            if (needed >= oldest && !stalled && !watch.refused) {
                hold(needed);
            } else if (needed < compacted && stalled && !watch.refused && !watch.overtaken) {
                watch.overtaken = true;
                cancelled++;
                watch.watcher.overtaken();
            }
        }
    }
}
