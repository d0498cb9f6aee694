package io.raftd.kv;

import io.raftd.keys.KeyRange;
import io.raftd.kv.ChangeHistory.Kept;
import io.raftd.kv.Items.Cell;
import io.raftd.kv.command.Item;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of keys from the key-value store, either in their current state or as they were at
 * an earlier revision. A revision is the number that the store assigns to a write.
 *
 * <p>If a key has changed since the requested revision, its old state comes from the store's
 * history of changes. All other keys come from the store's current items.
 */
final class RangeReader {
    private final long base;
    private final Predicate<Item> visitor;

    /**
     * Maps each changed key to its first change after the requested revision. That change holds the
     * key's state at the requested revision.
     */
    private final TreeMap<byte[], Kept> later = new TreeMap<>(Arrays::compareUnsigned);

    private boolean stopped;

    private RangeReader(long base, Predicate<Item> visitor) {
        this.base = base;
        this.visitor = visitor;
    }

    /**
     * Visits the items in ascending order until the visitor returns false.
     *
     * @param revision the revision to read at, or 0 for the current state. The history must hold
     *     all changes after this revision.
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

    /**
     * Visits a key that currently exists. To keep the order, this method first visits any smaller
     * keys that have been deleted since the requested revision.
     */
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
