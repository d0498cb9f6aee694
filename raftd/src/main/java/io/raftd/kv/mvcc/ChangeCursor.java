package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Item;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.TreeCursor;
import org.jspecify.annotations.Nullable;

/** Walks the changes of the history in order. The cursor starts before its first change. */
public final class ChangeCursor {
    private final History history;
    private final long base;
    private long position;
    private long revisionStart;

    /** Starts {@code skip} changes behind {@code start}, the first position of a revision. */
    ChangeCursor(History history, long base, long start, long skip) {
        this.history = history;
        this.base = base;
        revisionStart = start;
        position = start + skip - 1;
    }

    /** Moves to the next change. Returns false at the end of the history. */
    public boolean advance() {
        if (position + 1 >= history.end()) {
            return false;
        }
        position++;
        if (revision() != history.revision(revisionStart)) {
            revisionStart = position;
        }
        return true;
    }

    public long revision() {
        return history.revision(position);
    }

    /** Returns how many changes of the same revision come before this one. */
    public long index() {
        return position - revisionStart;
    }

    /** Returns whether this is the last change of its revision. */
    public boolean endsRevision() {
        return position + 1 == history.end() || history.revision(position + 1) != revision();
    }

    public byte[] key() {
        return history.chunk(position).key(position);
    }

    /** Returns whether the changed key is in a range, without copying the key. */
    public boolean isIn(KeyRange range) {
        HistoryChunk chunk = history.chunk(position);
        int order = chunk.compareKey(position, range.key());
        if (order < 0 || range.isSingle()) {
            return order == 0;
        }
        byte[] limit = TreeCursor.limit(range);
        return limit == null || chunk.compareKey(position, limit) < 0;
    }

    public Change change() {
        HistoryChunk chunk = history.chunk(position);
        byte[] key = key();
        return new Change(
                key,
                revision(),
                item(key, chunk.after(position)),
                item(key, chunk.before(position)));
    }

    private @Nullable Item item(byte[] key, @Nullable PackedCell cell) {
        return cell == null ? null : cell.unpack().item(key, base);
    }
}
