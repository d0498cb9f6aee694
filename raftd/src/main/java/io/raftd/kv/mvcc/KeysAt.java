package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import org.jspecify.annotations.Nullable;

/**
 * The keys as they were at one revision. It is valid as long as its tree and history do not change.
 *
 * @param base the store's revision before the last restore
 * @param history holds all changes after the revision. It is null for the newest revision.
 */
public record KeysAt(
        long revision, KeyTree tree, long base, @Nullable History history) {
    public KeyCursor cursor(KeyRange range) {
        return new KeyCursor(tree.cursor(range, Long.MIN_VALUE), base, past(range));
    }

    public KeyCount count(KeyRange range) {
        return new KeyCount(
                tree.count(range),
                history == null
                        ? null
                        : new KeyCursor(tree.cursor(range, revision - base), base, past(range)));
    }

    private KeyCursor.@Nullable Past past(KeyRange range) {
        return history == null
                ? null
                : new KeyCursor.Past(
                        history,
                        history.positionOf(revision + 1),
                        history.tombstones().cursor(range, revision));
    }

    @Nullable
    Item get(byte[] key) {
        if (history == null) {
            PackedCell cell = tree.find(key);
            return cell == null ? null : cell.unpack().item(key, base);
        }
        KeyCursor cursor = cursor(KeyRange.of(key));
        return cursor.advance() && cursor.exists() ? cursor.item() : null;
    }
}
