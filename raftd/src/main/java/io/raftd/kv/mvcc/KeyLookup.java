package io.raftd.kv.mvcc;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.history.OldValues;
import io.raftd.kv.tree.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Finds what one key was at a revision, which may take several turns. Unlike a {@link KeyView}, it
 * holds neither the keys nor the history, and so need not be closed.
 */
public final class KeyLookup {
    private final byte[] key;
    private final long revision;
    private final long base;
    private long lastChange;
    private @Nullable OldValues past;
    private @Nullable Item item;

    KeyLookup(KeysAt keys, byte[] key) {
        this.key = key;
        revision = keys.revision();
        base = keys.base();
        KeyCursor cursor = keys.cursor(KeyRange.of(key));
        if (cursor.advance() && !cursor.isResolved()) {
            lastChange = cursor.position();
            past = requireNonNull(keys.past()).values();
            past.yieldToEntries();
        } else if (cursor.exists()) {
            item = cursor.item();
        }
    }

    public long revision() {
        return revision;
    }

    /** Returns whether the lookup has ended. At the newest revision, it has from the start. */
    public boolean advance(WorkBudget budget) {
        if (past == null) {
            return true;
        }
        if (!past.find(key, lastChange, (_, _, _) -> {}, budget)) {
            return past.isLost();
        }
        Cell cell = past.cell();
        item = cell == null ? null : cell.item(key, base);
        return true;
    }

    /** Returns the result, or null if the key was absent or the history has lost the answer. */
    public @Nullable Item item() {
        return item;
    }
}
