package io.raftd.kv.mvcc;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.Item;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Walks the keys of a range in ascending order, as they were at one revision. The cursor starts
 * before the first key. Each step is short, so a reader can stop after any step and continue in a
 * later turn.
 *
 * <p>At an old revision, a step can land on a key that did not exist then. The methods that
 * describe the value may be called only if {@link #exists}.
 */
public final class KeyCursor {
    private final TreeCursor live;
    private final long base;
    private final @Nullable Past past;
    private @Nullable TreeCursor current;
    private @Nullable PackedCell cell;

    /** What is needed to undo the changes from position {@code since} on. */
    record Past(History history, long since, TreeCursor deleted) {}

    KeyCursor(TreeCursor live, long base, @Nullable Past past) {
        this.live = live;
        this.base = base;
        this.past = past;
    }

    /** Moves to the next key. Returns false at the end of the range. */
    public boolean advance() {
        return advance(work -> {});
    }

    /**
     * Like {@link #advance()}, and reports the work of finding an old value. That work grows with
     * the key's later changes, so a job that reads the past must charge it to its quota.
     */
    public boolean advance(LongConsumer searched) {
        if (current != null) {
            current.next();
        }
        current = live.isValid() ? live : null;
        if (past != null
                && past.deleted.isValid()
                && (current == null || live.compareTo(past.deleted.key()) > 0)) {
            current = past.deleted;
        }
        cell = current == null ? null : cellAt(current, searched);
        return current != null;
    }

    private @Nullable PackedCell cellAt(TreeCursor at, LongConsumer searched) {
        PackedCell newest = at.cell();
        if (past != null && newest.position() >= past.since) {
            return past.history.cellBefore(at.key(), newest.position(), past.since, searched);
        }
        return existsNow() ? newest : null;
    }

    /** Returns whether the key existed at the cursor's revision. */
    public boolean exists() {
        return cell != null;
    }

    /** Returns whether the key exists at the newest revision. */
    boolean existsNow() {
        return current == live;
    }

    public byte[] key() {
        return requireNonNull(current).key();
    }

    public int keyLength() {
        return requireNonNull(current).keyLength();
    }

    public Item item() {
        return requireNonNull(cell).unpack().item(key(), base);
    }

    public int valueLength() {
        return requireNonNull(cell).valueLength();
    }

    public long createRevision() {
        return base + requireNonNull(cell).createRevision();
    }

    public long modRevision() {
        return base + requireNonNull(cell).modRevision();
    }

    public long version() {
        return requireNonNull(cell).version();
    }

    public long lease() {
        return requireNonNull(cell).lease();
    }
}
