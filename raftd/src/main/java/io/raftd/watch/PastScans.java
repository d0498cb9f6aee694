package io.raftd.watch;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.Lane;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Finds the changes for the watches that start in the past, or have fallen back to the files.
 * Watches that are about equally far behind share a scan, and none waits for a scan that reaches
 * much further back than it does.
 */
final class PastScans {
    /** A scan takes up and hands back all of its watches in one turn each. */
    static final int MAX_GROUP = 16_384;

    private final LocalStore store;
    private final Lane lane;
    private final long cacheBytes;
    private final LongSupplier horizon;
    private final Consumer<Watch> scanned;

    /** For each {@link #distance} at which a scan is running, the watches for the next one. */
    private final Map<Integer, Set<Watch>> waiting = new TreeMap<>();

    /**
     * {@code horizon} is the last revision to scan, and {@code scanned} gets each watch afterwards.
     */
    PastScans(
            LocalStore store,
            Lane lane,
            long cacheBytes,
            LongSupplier horizon,
            Consumer<Watch> scanned) {
        this.store = store;
        this.lane = lane;
        this.cacheBytes = cacheBytes;
        this.horizon = horizon;
        this.scanned = scanned;
    }

    /** Returns 0 for a watch that needs only the heap, and one more for each four times as much. */
    int distance(Watch watch) {
        StoreReader history = store.reader();
        if (!history.isCold(watch.next.revision())) {
            return 0;
        }
        long buffers = history.bytesFrom(watch.next.revision()) / cacheBytes;
        return (Long.SIZE + 1 - Long.numberOfLeadingZeros(buffers | 1)) / 2;
    }

    void add(Watch watch) {
        int distance = distance(watch);
        watch.state = Watch.State.RESUMING;

        if (!waiting.containsKey(distance)) {
            lane.execute(() -> scan(distance));
        }
        waiting.computeIfAbsent(distance, _ -> new LinkedHashSet<>()).add(watch);
    }

    void remove(Watch watch) {
        waiting.values().forEach(group -> group.remove(watch));
    }

    private void scan(int distance) {
        Set<Watch> due = requireNonNull(waiting.get(distance));
        if (due.isEmpty()) {
            waiting.remove(distance);
            return;
        }
        List<Watch> group = due.stream().limit(MAX_GROUP).toList();
        group.forEach(due::remove);
        WatchIndex ranges = new WatchIndex();
        long newest = horizon.getAsLong();
        long from = newest + 1;
        for (Watch watch : group) {
            ranges.add(watch.range);
            from = Math.min(from, watch.next.revision());
        }
        HistoryScan past = new HistoryScan(
                ranges, from, newest, distance == 0 ? 0 : cacheBytes / group.size());
        past.endOnceBusy(
                (int) group.stream().map(watch -> watch.range).distinct().count());
        lane.continueWith(budget -> {
            if (!past.advance(store.reader(), budget)) {
                return true;
            }
            for (Watch watch : group) {
                if (watch.state == Watch.State.RESUMING) {
                    watch.scanned(past, past.through < newest);
                    scanned.accept(watch);
                }
            }
            budget.spend((long) group.size() * WorkBudget.KEY);
            lane.execute(() -> scan(distance));
            return false;
        });
    }
}
