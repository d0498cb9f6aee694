package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyLookup;
import io.raftd.kv.mvcc.StoreReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tries to prove what a watch of one key would have got from a gap, the revisions that the history
 * has dropped. If the key exists after the gap, its revision says when it last changed. An absent
 * key proves nothing, because it may have been created and deleted.
 */
final class GapProof {
    private final long from;
    private final boolean previous;
    private final KeyLookup afterGap;

    GapProof(Watch watch, StoreReader store, WorkBudget budget) {
        from = watch.next.revision();
        previous = watch.previous;
        byte[] key = watch.range.keys.key();
        KeyLookup newest = store.lookUp(key, 0);
        Item item = newest.item();
        budget.spend(item == null ? 0 : item.bytes());
        // A key that is still unchanged saves its watch the scan of the remaining history.
        afterGap = item != null && item.modRevision() <= from
                ? newest
                : store.lookUp(key, store.oldestViewable());
    }

    /** Returns whether a watch may go on if its next revision is dropped, given a proof. */
    static boolean isAllowed(Watch watch, StoreReader store) {
        return watch.watcher.crossesGaps()
                && watch.range.keys.isSingle()
                && !watch.withinRevision
                && watch.next.revision() >= store.oldestResumable();
    }

    /** Returns the last revision that the proof covers. */
    long through() {
        return afterGap.revision();
    }

    /** Returns whether {@link #page} has the result. */
    boolean advance(WorkBudget budget) {
        return afterGap.advance(budget);
    }

    /** Returns all changes of the key in the gap, or null if they are not known. */
    @Nullable
    WatchPage page() {
        Item item = afterGap.item();
        if (item == null || item.modRevision() > from) {
            return null;
        }
        Position next = Position.startOf(through() + 1);
        if (item.modRevision() < from) {
            return new WatchPage(List.of(), next, false);
        }
        // etcd's Go client resumes at the revision that was current when it created the watch,
        // which is often that of the key's last put.
        return previous && item.version() > 1
                ? null
                : new WatchPage(List.of(new Change(item.key(), from, item, null)), next, false);
    }
}
