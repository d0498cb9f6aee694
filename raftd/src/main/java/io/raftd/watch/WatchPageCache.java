package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads pages from the history, and keeps the latest ones for other watches on the same range. */
final class WatchPageCache {
    /** The limit for the changes in the cache. Their encodings take the rest of its heap. */
    private final long maxBytes;

    private final LocalStore store;
    private final Map<Key, WatchPage> pages = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** A page that starts at the same place serves any watch, wherever that one would stop. */
    private record Key(WatchedRange range, Position from, boolean previous, boolean oneRevision) {}

    WatchPageCache(LocalStore store, long heapBytes) {
        maxBytes = heapBytes / 2;
        this.store = store;
    }

    /** Returns a page, or null if the history no longer has it. See {@link WatchPage#read}. */
    @Nullable
    WatchPage read(Watch watch, Position from, Position last, WorkBudget budget) {
        StoreReader reader = store.reader();
        if (from.revision() < reader.oldestRetained()) {
            return null;
        }
        Key key = new Key(watch.range, from, watch.previous, last.revision() == from.revision());
        WatchPage page = pages.get(key);
        if (page != null) {
            budget.spend(page.bytes());
            return page;
        }
        page = WatchPage.read(reader, watch.range.keys, from, last, watch.previous, budget);
        if (watch.range.watches > 1 && page.next.isAfter(from)) {
            keep(key, page);
        }
        return page;
    }

    private void keep(Key key, WatchPage page) {
        for (Iterator<WatchPage> oldest = pages.values().iterator();
                bytes > maxBytes;
                oldest.remove()) {
            bytes -= size(oldest.next());
        }
        pages.put(key, page);
        bytes += size(page);
    }

    private static long size(WatchPage page) {
        return 2L * WorkBudget.KEY + page.bytes();
    }

    void clear() {
        pages.clear();
        bytes = 0;
    }
}
