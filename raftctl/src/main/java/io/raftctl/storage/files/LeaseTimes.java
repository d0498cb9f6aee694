package io.raftctl.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A time for each of many leases. Add the leases in the unsigned order of their ids, and call
 * {@link #seal} before the first lookup. A table that is too large for a small heap moves into a
 * temporary file.
 */
public final class LeaseTimes {
    private static final int ENTRY_BYTES = 2 * Long.BYTES;
    private static final int MAX_HEAP_BYTES = 2 << 20;
    private static final String NAME = "the leases";

    private final Path scratch;
    private ByteBuffer entries = ByteBuffer.allocate(ENTRY_BYTES);
    private @Nullable FileChannel overflow;

    /** The positions of the leases that have a key, and of those that have more than one. */
    private final BitSet used = new BitSet();

    private final BitSet shared = new BitSet();

    /** {@code scratch} is the directory for the temporary file. */
    public LeaseTimes(Path scratch) {
        this.scratch = scratch;
    }

    public void add(long id, long timeMs) {
        if (!entries.hasRemaining() && entries.capacity() < MAX_HEAP_BYTES) {
            entries = ByteBuffer.allocate(2 * entries.capacity()).put(entries.flip());
        } else if (!entries.hasRemaining()) {
            overflow = overflow == null ? RewindableFile.temporary(NAME, scratch) : overflow;
            spill(overflow);
        }
        entries.putLong(id).putLong(timeMs);
    }

    private void spill(FileChannel file) {
        try {
            for (entries.flip(); entries.hasRemaining(); ) {
                file.write(entries);
            }
            entries.clear();
        } catch (IOException e) {
            throw RewindableFile.cannotCopy(NAME, scratch, e);
        }
    }

    /** Ends the additions, and closes the temporary file. */
    public void seal() {
        if (overflow == null) {
            return;
        }
        try (FileChannel file = overflow) {
            overflow = null;
            spill(file);
            entries = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
            entries.position(entries.limit());
        } catch (IOException e) {
            throw RewindableFile.cannotCopy(NAME, scratch, e);
        }
    }

    /** Returns the time of a lease, or null if it was not added. */
    public @Nullable Long get(long id) {
        int position = position(id);
        return position < 0 ? null : (Long) entries.getLong(position * ENTRY_BYTES + Long.BYTES);
    }

    /** Counts a key of a lease that was added. Returns whether it is the lease's first. */
    public boolean addKey(long id) {
        int position = position(id);
        boolean first = !used.get(position);
        (first ? used : shared).set(position);
        return first;
    }

    /** Returns whether more than one key of a lease was counted. */
    public boolean isShared(long id) {
        int position = position(id);
        return position >= 0 && shared.get(position);
    }

    private int position(long id) {
        int low = 0;
        int high = entries.position() / ENTRY_BYTES - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(entries.getLong(middle * ENTRY_BYTES), id);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order > 0 ? middle - 1 : high;
        }
        return -1;
    }
}
