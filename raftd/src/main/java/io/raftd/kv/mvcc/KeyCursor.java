package io.raftd.kv.mvcc;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.history.OldValues;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;
import java.util.Collection;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Walks the keys of a range in ascending order, as they were at one revision. The cursor starts
 * before the first key. Each step is short, so a reader can stop after any step and continue in a
 * later turn.
 *
 * <p>At an old revision, each key has to be {@link #resolve}d, and may turn out not to have existed
 * then. The methods that describe the value may be called only if {@link #exists}.
 */
public final class KeyCursor {
    private final KeysAt keys;
    private final TreeCursor live;
    private final @Nullable TreeCursor deleted;
    private final long createdAfter;
    private @Nullable TreeCursor current;
    private boolean resolved = true;
    private @Nullable PackedCell cell;

    /**
     * Live keys that were not created after {@code createdAfter} are skipped, or seen as they are
     * now.
     */
    KeyCursor(KeysAt keys, KeyRange range, long createdAfter) {
        KeysAt.Past past = keys.past();
        this.keys = keys;
        this.createdAfter = createdAfter;
        live = keys.tree().cursor(range, createdAfter);
        deleted = past == null ? null : past.tombstones().cursor(range, keys.revision());
    }

    private KeyCursor(KeyCursor other) {
        keys = other.keys;
        createdAfter = other.createdAfter;
        live = new TreeCursor(other.live);
        deleted = new TreeCursor(requireNonNull(other.deleted));
        current = other.existsNow() ? live : deleted;
    }

    /** Moves to the next key. Returns false at the end of the range. */
    public boolean advance() {
        if (current != null) {
            current.next();
        }
        current = live.isValid() ? live : null;
        if (deleted != null
                && deleted.isValid()
                && (current == null || live.compareTo(deleted.key()) > 0)) {
            current = deleted;
        }
        cell = existsNow() ? live.cell() : null;
        resolved = current == null || deleted == null || !hasChanged(current.cell());
        return current != null;
    }

    private boolean hasChanged(PackedCell newest) {
        return existsNow()
                ? keys.base() + newest.modRevision() > keys.revision()
                        && newest.createRevision() > createdAfter
                : newest.modRevision() > keys.revision();
    }

    /** Returns whether it is known what the key was at the cursor's revision. */
    public boolean isResolved() {
        return resolved;
    }

    /**
     * Finds out what the key was. Returns false if this must be called again, which is of no use
     * once the revision {@link KeysAt#isLost}.
     */
    public boolean resolve(WorkBudget budget) {
        return resolved || resolve(this::upcoming, budget);
    }

    /**
     * Like {@link #resolve(WorkBudget)}, for a reader that comes to the keys of other cursors next.
     */
    public boolean resolveBefore(Collection<KeyCursor> others, WorkBudget budget) {
        return resolve(
                (count, changed, _) -> others.stream()
                        .filter(other ->
                                other != this && !other.resolved && other.keys.equals(keys))
                        .limit(count)
                        .forEach(other -> changed.accept(other.key(), other.position())),
                budget);
    }

    private boolean resolve(OldValues.Upcoming upcoming, WorkBudget budget) {
        if (!resolved) {
            OldValues values = requireNonNull(keys.past()).values();
            resolved = values.find(key(), position(), upcoming, budget);
            Cell old = resolved ? values.cell() : null;
            cell = old == null ? null : PackedCell.of(old);
        }
        return resolved;
    }

    long position() {
        return requireNonNull(current).cell().position();
    }

    private void upcoming(int count, ObjLongConsumer<byte[]> changed, WorkBudget budget) {
        KeyCursor ahead = new KeyCursor(this);
        for (long left = (long) count * WorkBudget.KEY; left > 0 && ahead.advance(); ) {
            long work = ahead.resolved ? WorkBudget.KEY / 4 : WorkBudget.KEY + ahead.keyLength();
            left -= work;
            budget.spend(work);
            if (!ahead.resolved) {
                changed.accept(ahead.key(), ahead.position());
            }
        }
    }

    /** Returns whether the key existed at the cursor's revision. */
    public boolean exists() {
        if (!resolved) {
            throw new IllegalStateException(
                    "the key is not resolved at revision " + keys.revision());
        }
        return cell != null;
    }

    /** Returns whether an unresolved key's tombstone shows that it existed at the revision. */
    boolean isKnownToHaveExisted() {
        long createdAt = existsNow() ? 0 : requireNonNull(current).cell().version();
        return !resolved && createdAt != 0 && keys.base() + createdAt <= keys.revision();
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
        return item(Integer.MAX_VALUE);
    }

    /** Returns the item with only the start of its value, which saves copying the rest. */
    public Item item(int maxValueBytes) {
        return requireNonNull(cell).unpack().item(key(), keys.base(), maxValueBytes);
    }

    public int valueLength() {
        return requireNonNull(cell).valueLength();
    }

    public long createRevision() {
        return keys.base() + requireNonNull(cell).createRevision();
    }

    public long modRevision() {
        return keys.base() + requireNonNull(cell).modRevision();
    }

    public long lease() {
        return requireNonNull(cell).lease();
    }

    public long version() {
        return requireNonNull(cell).version();
    }
}
