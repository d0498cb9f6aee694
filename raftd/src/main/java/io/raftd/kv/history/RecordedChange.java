package io.raftd.kv.history;

import io.raftd.keys.KeyRange;
import io.raftd.kv.tree.Cell;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One change of the history. {@link ChangeFormat} says how the files hold it.
 *
 * @param position where the change starts in this node's files
 * @param length its size there
 * @param index how many changes of the same revision come before this one
 * @param logIndex the entry that made the change, or 0 if it came from a snapshot that does not say
 * @param timeMs the cluster time of the change
 * @param previous the position of the key's previous change, or {@link Cell#NOWHERE}
 * @param linkedAfter see {@link Tombstones#since}
 * @param absentBytes the length of the old value if {@code before} lacks it, otherwise 0. See
 *     {@link #completed}.
 */
public record RecordedChange(
        long position,
        ChangeFormat format,
        int length,
        long revision,
        int index,
        long logIndex,
        long timeMs,
        long previous,
        long linkedAfter,
        byte[] key,
        @Nullable Cell before,
        @Nullable Cell after,
        int absentBytes) {
    /** What a change takes in the heap, beyond its key and its cells. */
    private static final int OBJECT_BYTES = 226;

    /** The same for a cell, beyond its value. */
    private static final int CELL_BYTES = 32;

    long end() {
        return position + length;
    }

    /** Returns the first position that a reader needs for the whole of this change. */
    long needs() {
        return format == ChangeFormat.BORROWING ? previous : position;
    }

    /** Returns the size of the change in the heap, once it is {@link #completed}. */
    int heapBytes() {
        return OBJECT_BYTES + key.length + heapBytes(before) + heapBytes(after) + absentBytes;
    }

    private static int heapBytes(@Nullable Cell cell) {
        return cell == null ? 0 : CELL_BYTES + cell.value().length();
    }

    /** Returns whether the given change is the next one in a history without gaps. */
    boolean precedes(RecordedChange next) {
        return next.index == 0
                ? revision + 1 == next.revision
                : revision == next.revision && index + 1 == next.index;
    }

    /** Returns whether this change is in a range, if there is one, and lacks its old value. */
    boolean isIncompleteIn(@Nullable KeyRange keys) {
        return keys != null && absentBytes > 0 && keys.contains(key);
    }

    /** Returns this change with its old value, which it may have to read from the previous one. */
    RecordedChange completed(ChangeSource source) throws UnreadableChange {
        if (before == null || absentBytes == 0) {
            return this;
        }
        try {
            return with(length, borrow(source.at(previous), before));
        } catch (UnreadableChange e) {
            throw e.neededBy(revision);
        }
    }

    private Cell borrow(RecordedChange lender, Cell before) throws UnreadableChange {
        Cell old = lender.after;
        if (old == null
                || old.modRevision() != before.modRevision()
                || old.value().length() != absentBytes
                || !Arrays.equals(lender.key, key)) {
            throw new UnreadableChange(previous, "the change belongs elsewhere");
        }
        return old;
    }

    /** Returns this new change with the length that its format gives it. */
    RecordedChange measured() {
        return with(format.length(this), before);
    }

    private RecordedChange with(int newLength, @Nullable Cell wholeBefore) {
        return new RecordedChange(
                position,
                format,
                newLength,
                revision,
                index,
                logIndex,
                timeMs,
                previous,
                linkedAfter,
                key,
                wholeBefore,
                after,
                0);
    }
}
