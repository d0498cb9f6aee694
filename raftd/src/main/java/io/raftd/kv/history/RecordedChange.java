package io.raftd.kv.history;

import io.raftd.keys.KeyRange;
import io.raftd.kv.tree.Cell;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One put or deletion of one key, as recorded in the <i>history</i>, the list of recent changes
 * that a node keeps in files. A change has the key's old value and its new value. The files hold it
 * in one of several encodings ({@code format}). The encoding {@link ChangeFormat#BORROWING} leaves
 * out the old value, because the key's previous change has the same bytes as its new value.
 *
 * @param position the byte offset at which the change starts in this node's history
 * @param length the number of bytes that the change takes in the files
 * @param index how many changes of the same revision come before this one
 * @param logIndex the index of the Raft log entry that made the change, or 0 if the change was
 *     copied from a snapshot, which does not record that index
 * @param timeMs when the change was made, on the replicated clock that all members share (the
 *     cluster time)
 * @param previous the position of the key's previous change, or {@link Cell#NOWHERE} if there is
 *     none or it is unknown
 * @param linkedAfter the revision up to which the node may have forgotten its deleted keys when it
 *     recorded this change. If this change creates a key again that was deleted at or before that
 *     revision, {@code previous} may be NOWHERE instead of the position of the deletion.
 * @param before the key's value and metadata before the change, or null if it did not exist
 * @param after the key's value and metadata after the change, or null if it was deleted
 * @param absentBytes the length of the old value if the files left it out and {@link #completed}
 *     has yet to fetch it, otherwise 0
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
    /**
     * The bytes of heap that a change takes, not counting its key, {@code before} and
     * {@code after}.
     */
    private static final int OBJECT_BYTES = 226;

    /**
     * The bytes of heap that each of {@code before} and {@code after} takes, not counting its
     * value.
     */
    private static final int CELL_BYTES = 32;

    long end() {
        return position + length;
    }

    /**
     * Returns the lowest position that must still be in the files for this change to be read in
     * full. If the change is stored without its old value, that is the position of the key's
     * previous change. Otherwise it is this change's own position.
     */
    long needs() {
        return format == ChangeFormat.BORROWING ? previous : position;
    }

    /**
     * Returns the heap that the change takes with both of its values, even if the old value has not
     * been fetched yet.
     */
    int heapBytes() {
        return OBJECT_BYTES + key.length + heapBytes(before) + heapBytes(after) + absentBytes;
    }

    private static int heapBytes(@Nullable Cell cell) {
        return cell == null ? 0 : CELL_BYTES + cell.value().length();
    }

    /**
     * Returns whether {@code next} directly follows this change: it is the next change of the same
     * revision, or the first one of the next revision.
     */
    boolean precedes(RecordedChange next) {
        return next.index == 0
                ? revision + 1 == next.revision
                : revision == next.revision && index + 1 == next.index;
    }

    /**
     * Returns whether this change belongs to one of the {@code keys} and still lacks its old value,
     * which {@link #completed} can fetch. Returns false if {@code keys} is null.
     */
    boolean isIncompleteIn(@Nullable KeyRange keys) {
        return keys != null && absentBytes > 0 && keys.contains(key);
    }

    /**
     * Returns this change including its old value. If the files left that value out, it is read
     * from the key's previous change in {@code source}.
     */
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

    /**
     * Returns a copy of this change with {@code length} set to its encoded size. A new change is
     * created with a length of 0, because the size depends on its other fields.
     */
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
