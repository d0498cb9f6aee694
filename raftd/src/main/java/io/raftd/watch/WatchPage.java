package io.raftd.watch;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.mvcc.ChangeCursor;
import io.raftd.kv.mvcc.HistoryView;
import io.raftd.work.Quota;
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
    private final Map<Object, Object> encodings = new HashMap<>(2);

    private WatchPage(List<Change> changes, Position next) {
        this.changes = changes;
        this.next = next;
        long sum = 0;
        for (Change change : changes) {
            sum += change.bytes(true);
        }
        bytes = sum;
    }

    /**
     * Reads a page.
     *
     * @param last the last change to examine. The rest of its revision must be outside the range.
     * @param previous whether the keys' previous items count towards the size
     */
    static WatchPage read(
            HistoryView history,
            KeyRange keys,
            Position from,
            Position last,
            boolean previous,
            Quota quota) {
        ChangeCursor cursor = history.cursor(from.revision(), from.index());
        List<Change> changes = new ArrayList<>();
        long bytes = 0;
        for (int examined = 1;
                cursor.advance() && cursor.revision() <= last.revision();
                examined++) {
            quota.spend(Quota.KEY / 4);
            if (cursor.isIn(keys)) {
                Change change = previous ? cursor.change() : withoutPrevious(cursor.change());
                changes.add(change);
                bytes += change.bytes(previous);
                quota.spend(Quota.KEY + change.bytes(previous));
            }
            long revision = cursor.revision();
            if (revision == last.revision() && cursor.index() == last.index()) {
                break;
            }
            if (bytes < BYTES && examined < EXAMINED) {
                continue;
            }
            if (cursor.endsRevision()) {
                return new WatchPage(changes, Position.startOf(revision + 1));
            }
            if (revision == from.revision()) {
                return new WatchPage(changes, new Position(revision, cursor.index() + 1));
            }
            changes.removeIf(change -> change.revision() == revision);
            return new WatchPage(changes, Position.startOf(revision));
        }
        return new WatchPage(changes, Position.startOf(last.revision() + 1));
    }

    private static Change withoutPrevious(Change change) {
        return new Change(change.key(), change.revision(), change.item(), null);
    }

    /** Returns the changes. They have the previous items only if the watch has asked for them. */
    public List<Change> changes() {
        return changes;
    }

    /** Returns whether the next page continues the revision of this one. */
    public boolean isFragment() {
        return next.index() > 0;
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
        return (T) encodings.computeIfAbsent(encoding, unused -> encoding.apply(changes));
    }
}
