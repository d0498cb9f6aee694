package io.raftd.kv.history;

import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import java.io.ByteArrayOutputStream;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A compact list of changes that all delete keys, for a large deletion that waits to be written. It
 * creates a {@link RecordedChange} only when {@link #get} is called.
 *
 * <p>The list points to the deleted values in the <i>old tree</i>, the store's copy-on-write tree
 * from before the deletion. Those pages are never modified again, so any thread may read them.
 */
final class Deletions extends AbstractList<RecordedChange> implements RandomAccess {
    /**
     * The bytes of heap that each deletion takes in this list, not counting its key and old value.
     */
    private static final int BYTES = 40;

    private final RecordedChange first;
    private final byte[] keys;

    /** For each change, the offset in {@link #keys} at which its key ends. */
    private final int[] keyEnds;

    /** For each change, where it ends in the files, in bytes from the start of the first change. */
    private final int[] ends;

    private final ChangeFormat[] formats;
    private final PackedCell[] cells;

    private Deletions(List<RecordedChange> changes, PackedCell[] cells) {
        this.cells = cells;
        first = changes.getFirst();
        keyEnds = new int[cells.length];
        ends = new int[cells.length];
        formats = new ChangeFormat[cells.length];
        ByteArrayOutputStream allKeys = new ByteArrayOutputStream();
        for (int i = 0; i < cells.length; i++) {
            RecordedChange change = changes.get(i);
            allKeys.writeBytes(change.key());
            keyEnds[i] = allKeys.size();
            ends[i] = (int) (change.end() - first.position());
            formats[i] = change.format();
        }
        keys = allKeys.toByteArray();
    }

    /**
     * Returns the changes in the compact form, or null unless all have the same revision and
     * {@code linkedAfter}, and each deletes a key whose value is in the old tree {@code before}.
     */
    static @Nullable Deletions of(List<RecordedChange> changes, KeyTree before) {
        RecordedChange first = changes.getFirst();
        PackedCell[] cells = new PackedCell[changes.size()];
        for (int i = 0; i < cells.length; i++) {
            RecordedChange change = changes.get(i);
            Cell deleted = change.after() == null ? change.before() : null;
            PackedCell cell = deleted == null ? null : before.find(change.key());
            if (deleted == null
                    || cell == null
                    || cell.modRevision() != deleted.modRevision()
                    || change.revision() != first.revision()
                    || change.linkedAfter() != first.linkedAfter()) {
                return null;
            }
            cells[i] = cell;
        }
        return new Deletions(changes, cells);
    }

    /** Returns the heap that this list takes, not counting the pages of the old tree. */
    long ownBytes() {
        return (long) BYTES * cells.length + keys.length;
    }

    /** Returns the size of the old tree's pages and values that these changes keep alive. */
    long sharedBytes() {
        long bytes = 0;
        for (int i = 0; i < cells.length; i++) {
            boolean samePage = i > 0 && cells[i].sharesPageWith(cells[i - 1]);
            bytes += samePage ? 0 : cells[i].bytes().length;
            bytes += cells[i].largeValue() == null ? 0 : cells[i].valueLength();
        }
        return bytes;
    }

    @Override
    public int size() {
        return cells.length;
    }

    @Override
    public RecordedChange get(int i) {
        int start = i == 0 ? 0 : ends[i - 1];
        return new RecordedChange(
                first.position() + start,
                formats[i],
                ends[i] - start,
                first.revision(),
                first.index() + i,
                first.logIndex(),
                first.timeMs(),
                cells[i].position(),
                first.linkedAfter(),
                Arrays.copyOfRange(keys, i == 0 ? 0 : keyEnds[i - 1], keyEnds[i]),
                cells[i].unpack(),
                null,
                0);
    }
}
