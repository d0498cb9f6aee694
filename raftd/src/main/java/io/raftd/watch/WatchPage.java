package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.StoreReader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Some consecutive changes in a range of keys. A page has either whole revisions or a fragment of
 * one large revision. Many watchers may get the same page.
 */
public final class WatchPage {
    /** A page ends with the change that takes it to this size. */
    static final int BYTES = 64 << 10;

    /** A page ends after this many changes were examined, even if few of them matched. */
    private static final int EXAMINED = 2048;

    /** Where the following page starts. */
    final Position next;

    private final List<Change> changes;
    private final long bytes;
    private final boolean fragment;
    private final Map<Object, Object> encodings = new HashMap<>(2);

    WatchPage(List<Change> changes, Position next, boolean fragment) {
        this.fragment = fragment;
        this.changes = changes;
        this.next = next;
        long sum = 0;
        for (Change change : changes) {
            sum += change.bytes(true);
        }
        bytes = sum;
    }

    /**
     * Reads a page. It ends early where the history has to read its files, and may then be a
     * fragment without changes.
     *
     * @param last the last change to examine. The rest of its revision must be outside the range.
     * @param previous whether the keys' previous items count towards the size
     */
    static WatchPage read(
            StoreReader history,
            KeyRange keys,
            Position from,
            Position last,
            boolean previous,
            WorkBudget budget) {
        ChangeCursor cursor =
                history.changes(from.revision(), from.index(), previous ? keys : null);
        List<Change> changes = new ArrayList<>();
        Position end = Position.startOf(last.revision() + 1);
        Position next = from;
        long bytes = 0;
        for (int examined = 0;
                bytes < BYTES && examined < EXAMINED && !next.isAfter(last);
                examined++) {
            if (!cursor.advance(budget) || cursor.revision() > last.revision()) {
                next = cursor.isInterrupted() ? next : end;
                break;
            }
            budget.spend(WorkBudget.KEY / 4);
            if (cursor.isIn(keys)) {
                Change change = cursor.change();
                changes.add(change);
                bytes += change.bytes(previous);
                budget.spend(WorkBudget.KEY + change.bytes(previous));
            }
            next = Position.behind(cursor);
        }
        if (next.isAfter(last)) {
            return new WatchPage(changes, end, false);
        }
        long unfinished = next.revision();
        if (unfinished == from.revision()) {
            return new WatchPage(changes, next, true);
        }
        changes.removeIf(change -> change.revision() == unfinished);
        return new WatchPage(changes, Position.startOf(unfinished), false);
    }

    /** Returns the changes. They have the previous items only if the watch has asked for them. */
    public List<Change> changes() {
        return changes;
    }

    /** Returns whether the next page continues the revision of this one. */
    public boolean isFragment() {
        return fragment;
    }

    /** Returns the last revision that is complete with this page. */
    public long through() {
        return next.revision() - 1;
    }

    /** Returns an upper bound for the size of the changes in a message. */
    public long bytes() {
        return bytes;
    }

    /**
     * Encodes the changes, unless another watcher has done so with an equal encoding. An encoding
     * should therefore be a record or a constant.
     */
    @SuppressWarnings("unchecked") // equal encodings have results of the same type
    public <T> T encoded(Function<List<Change>, T> encoding) {
        return (T) encodings.computeIfAbsent(encoding, _ -> encoding.apply(changes));
    }
}
