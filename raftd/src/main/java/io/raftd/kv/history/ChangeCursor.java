package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Item;
import io.raftd.kv.tree.Cell;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the changes, oldest first. Call {@link #advance} to reach the first one. The cursor
 * is valid only until the next write to the store.
 */
public final class ChangeCursor {
    private final ChangeLog log;
    private final long base;
    private final long from;
    private final long skip;
    private final long through;
    private final @Nullable KeyRange withPrevious;
    private int nextChunk;
    private List<RecordedChange> changes = List.of();
    private int next;
    private @Nullable RecordedChange current;
    private boolean interrupted;

    /**
     * Creates a cursor that starts after the first {@code skip} changes of revision {@code from},
     * and ends with revision {@code through}.
     *
     * @param withPrevious the keys for which {@link #change} also returns the old cell, or null
     */
    public ChangeCursor(
            History history,
            long base,
            long from,
            long skip,
            long through,
            @Nullable KeyRange withPrevious) {
        this.withPrevious = withPrevious;
        log = history.log;
        this.base = base;
        this.from = from;
        this.skip = skip;
        this.through = through;
        int later = Search.first(
                log.chunks(),
                chunk -> chunk.firstRevision > from
                        || chunk.firstRevision == from && chunk.firstIndex > skip);
        nextChunk = Math.max(later - 1, log.chunkOf(from));
    }

    /** Moves to the next change. Returns false at the end, or if it {@link #isInterrupted}. */
    public boolean advance(WorkBudget budget) {
        while (next == changes.size()) {
            if (nextChunk == log.chunks().size()
                    || log.chunks().get(nextChunk).firstRevision > through) {
                return false;
            }
            List<RecordedChange> loaded = log.changes(nextChunk, withPrevious, budget);
            interrupted = loaded == null;
            if (loaded == null) {
                return false;
            }
            nextChunk++;
            changes = loaded;
            next = Search.first(
                    changes,
                    change -> change.revision() > from
                            || change.revision() == from && change.index() >= skip);
        }
        current = changes.get(next++);
        return current.revision() <= through;
    }

    /**
     * Returns whether {@link #advance} stopped to wait for the disk. When the caller runs again, it
     * must create a new cursor, because the store may have been written to meanwhile.
     */
    public boolean isInterrupted() {
        return interrupted;
    }

    private RecordedChange current() {
        return requireNonNull(current);
    }

    public long revision() {
        return current().revision();
    }

    /** Returns how many changes of the same revision come before the current change. */
    public long index() {
        return current().index();
    }

    /** Returns the index of the Raft log entry that made the change, or 0 if that is unknown. */
    public long logIndex() {
        return current().logIndex();
    }

    /** Returns whether the current change is the last change of its revision. */
    public boolean endsRevision() {
        return next < changes.size()
                ? changes.get(next).index() == 0
                : nextChunk == log.chunks().size() || log.chunks().get(nextChunk).firstIndex == 0;
    }

    /** Returns the heap size of the current change, including its old and its new value. */
    public int bytes() {
        return current().heapBytes();
    }

    public byte[] key() {
        return current().key();
    }

    public boolean isIn(KeyRange range) {
        return range.contains(key());
    }

    public Change change() {
        return new Change(
                key(),
                revision(),
                item(current().after()),
                withPrevious != null && isIn(withPrevious) ? item(current().before()) : null);
    }

    private @Nullable Item item(@Nullable Cell cell) {
        return cell == null ? null : cell.item(key(), base);
    }
}
