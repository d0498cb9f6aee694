package io.raftd.kv;

import io.raftd.keys.KeyRange;
import io.raftd.kv.ChangeHistory.Kept;
import io.raftd.kv.Items.Cell;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of keys as it was at some revision. A key that has changed since then is taken from
 * the history, and every other key from the current items.
 */
final class RangeReader {
    private final long base;
    private final Predicate<Item> visitor;

    /** The first change after the revision, for each key that has not been visited yet. */
    private final TreeMap<byte[], Kept> later = new TreeMap<>(Arrays::compareUnsigned);

    private boolean stopped;

    private RangeReader(long base, Predicate<Item> visitor) {
        this.base = base;
        this.visitor = visitor;
    }

    /**
     * Visits the items in ascending order until the visitor returns false. The revision is either 0
     * for the current state, or within the history.
     */
    static void read(Items items, KeyRange range, long revision, Predicate<Item> visitor) {
        RangeReader reader = new RangeReader(items.base(), visitor);
        if (revision != 0) {
            ChangeHistory history = items.history();
            for (int i = history.positionOf(revision + 1); i < history.size(); i++) {
                Kept change = history.get(i);
                if (range.contains(change.key())) {
                    reader.later.putIfAbsent(change.key(), change);
                }
            }
        }
        items.cells()
                .forEachFrom(
                        range.key(), (key, cell) -> range.contains(key) && reader.merge(key, cell));
        reader.later.forEach((key, change) -> reader.visit(key, change.before()));
    }

    /** Visits a current key, after the keys before it that have been deleted since the revision. */
    private boolean merge(byte[] key, Cell current) {
        while (!later.isEmpty() && Arrays.compareUnsigned(later.firstKey(), key) < 0) {
            Kept deleted = later.pollFirstEntry().getValue();
            visit(deleted.key(), deleted.before());
        }
        Kept change = later.remove(key);
        visit(key, change == null ? current : change.before());
        return !stopped;
    }

    private void visit(byte[] key, @Nullable Cell cell) {
        if (cell != null && !stopped) {
            stopped = !visitor.test(cell.item(key, base));
        }
    }
}
