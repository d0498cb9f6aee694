package io.raftd.node.port;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Stores a state machine's history of changes as one long sequence of bytes, which grows at its end
 * and is deleted from its start. Any bytes may turn out to be missing or wrong, so the user must
 * check what it reads.
 *
 * <p>All methods may block. One thread writes and deletes, another one marks, and any may read.
 */
public interface HistoryFiles {
    /** An index that has no snapshot, and so no mark. */
    long NO_SNAPSHOT = 0;

    /** What any four bytes read as that release 1.2.0 has left out for lack of space. */
    int LEFT_OUT = 0xeeeeeeee;

    /** Writes bytes at a position, without an fsync. */
    void write(long position, ByteBuffer bytes) throws IOException;

    /** Frees the space of the bytes before a position, or of most of them. */
    void deleteBefore(long position) throws IOException;

    /** Makes the bytes before {@code end} durable, as the history of the snapshot at an index. */
    void mark(long index, long end) throws IOException;

    /** Stores an index with the mark of a snapshot. If that fails, it leaves none. */
    void writeIndex(long snapshot, Content index) throws IOException;

    /** Something that can be written. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the index that is stored with the mark of a snapshot. It is empty if none is. */
    InputStream readIndex(long snapshot) throws IOException;

    /**
     * Deletes all that follows the history of the snapshot at an index, and returns where that is.
     * If there is no such mark, nothing is left. No write may be in progress.
     */
    Extent rewind(long index) throws IOException;

    /**
     * A history ends at {@code end}, and starts somewhere from {@code first} to {@code certain}.
     *
     * @param complete whether no file in between is missing or too short
     */
    record Extent(long first, long certain, long end, boolean complete) {
        public static final Extent NONE = new Extent(0, 0, 0, true);
    }

    Share share() throws IOException;

    /**
     * What the disk has for a history, in bytes.
     *
     * @param allowance for the changes that it offers
     * @param capacity for those and the older ones that they refer to
     */
    record Share(long allowance, long capacity) {
        public static final Share LARGEST = new Share(
                DiskPlan.MAX_HISTORY_BYTES,
                DiskPlan.MAX_HISTORY_BYTES + DiskPlan.MAX_REFERENCED_BYTES);

        /**
         * Returns a share with at least this allowance, and half as much for referenced changes.
         */
        public Share atLeast(long bytes) {
            return new Share(Math.max(allowance, bytes), Math.max(capacity, bytes + bytes / 2));
        }
    }

    Input open();

    /** One thread's access for reading. */
    interface Input extends Closeable {
        /** Reads until {@code into} is full or the next byte is missing. */
        void read(long position, ByteBuffer into) throws IOException;
    }
}
