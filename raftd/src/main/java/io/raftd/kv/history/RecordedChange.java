package io.raftd.kv.history;

import io.raftd.keys.KeyRange;
import io.raftd.kv.tree.Cell;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One put or deletion of one key, as the history records it.
 *
 * @param length the number of bytes that the change takes in the files
 * @param index how many changes of the same revision come before this one
 * @param logIndex the log entry that made the change, or 0 if it was copied from a snapshot
 * @param timeMs the cluster time of the change
 * @param previous the position of the key's previous change, or {@link Cell#NOWHERE}
 * @param linkedAfter the revision up to which the node may have forgotten its tombstones. If the
 *     key was deleted by then, {@code previous} may be NOWHERE although it has such a change.
 * @param before the old cell, or null if the key did not exist
 * @param after the new cell, or null if the key was deleted
 * @param absentBytes the length of the old value if {@link #completed} has yet to fetch it, or 0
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

    /** Returns the lowest position that reading this change needs, including its back-reference. */
    long needs() {
        return format == ChangeFormat.BACK_REFERENCE ? previous : position;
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
            return with(length, withValueFrom(source.at(previous), before));
        } catch (UnreadableChange e) {
            throw e.neededBy(revision);
        }
    }

    private Cell withValueFrom(RecordedChange referenced, Cell before) throws UnreadableChange {
        Cell old = referenced.after;
        if (old == null
                || old.modRevision() != before.modRevision()
                || old.value().length() != absentBytes
                || !Arrays.equals(referenced.key, key)) {
            throw new UnreadableChange(previous, "found a different record than expected");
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
