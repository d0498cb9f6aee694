package io.raftd.kv.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a chunk: its range of positions, and the revision and time of its first and last
 * change. This object stays in the heap even when the changes are only in the files.
 */
final class Chunk {
    /** The heap size of a chunk without its changes. */
    static final int BYTES = 80;

    long start = Long.MAX_VALUE;
    long end;
    long firstRevision;
    int firstIndex;
    long firstTimeMs;
    long lastRevision;
    long lastTimeMs;
    int deletions;

    /** The heap that the chunk's changes take when they are loaded with all of their values. */
    int heapBytes;

    /**
     * The distance in bytes from {@link #start} back to the oldest change from which this chunk
     * takes an old value. It is 0 if the chunk refers to no earlier chunk.
     */
    private int referenceDistance;

    /** The changes, or null if only the files have them. */
    @Nullable
    List<RecordedChange> changes;

    /**
     * Returns the heap that the changes keep alive, which differs if they are {@link Deletions}.
     */
    long heldBytes() {
        return changes instanceof Deletions packed
                ? packed.ownBytes() + packed.sharedBytes()
                : heapBytes;
    }

    /**
     * Returns a chunk that describes the given changes without keeping them in the heap. They must
     * be in the files already.
     */
    static Chunk of(List<RecordedChange> written) {
        Chunk chunk = new Chunk();
        written.forEach(chunk::cover);
        return chunk;
    }

    /**
     * Extends the description by one change, which must adjoin the chunk unless that is empty. The
     * change is not added to {@link #changes}.
     */
    void cover(RecordedChange change) {
        long needs = Math.min(needs(), change.needs());
        if (change.position() < start) {
            start = change.position();
            firstRevision = change.revision();
            firstIndex = change.index();
            firstTimeMs = change.timeMs();
        }
        if (change.position() >= end) {
            end = change.end();
            lastRevision = change.revision();
            lastTimeMs = change.timeMs();
        }
        deletions += change.after() == null ? 1 : 0;
        heapBytes += change.heapBytes();
        referenceDistance = (int) (start - needs);
    }

    /** Returns the lowest position that reading this chunk needs, including back-references. */
    long needs() {
        return start - referenceDistance;
    }

    /**
     * Returns whether the chunk becomes unreadable if the bytes before a position are deleted. A
     * chunk with a copy in the heap never does.
     */
    boolean isLostBefore(long position) {
        return changes == null && needs() < position;
    }

    /**
     * Returns the index of the last chunk that becomes unreadable if the bytes before a position
     * are deleted, or -1 if none does.
     */
    static int lastLostBefore(List<Chunk> chunks, long position) {
        int last = Search.first(
                chunks, chunk -> chunk.start - position >= ChangeFormat.MAX_REFERENCE_DISTANCE);
        do {
            last--;
        } while (last >= 0 && !chunks.get(last).isLostBefore(position));
        return last;
    }

    /**
     * Returns whether the next change should begin a new chunk. In the middle of a revision, the
     * threshold is twice as high, so that a small revision is not split.
     */
    boolean isFull(long chunkBytes, boolean betweenRevisions) {
        return heapBytes >= (betweenRevisions ? chunkBytes : 2 * chunkBytes);
    }

    void describeTo(DataOutput out, boolean withDistance) throws IOException {
        out.writeLong(start);
        out.writeLong(end);
        out.writeLong(firstRevision);
        out.writeInt(firstIndex);
        out.writeLong(firstTimeMs);
        out.writeLong(lastRevision);
        out.writeLong(lastTimeMs);
        out.writeInt(deletions);
        out.writeInt(heapBytes);
        if (withDistance) {
            out.writeInt(referenceDistance);
        }
    }

    static Chunk describedBy(DataInput in, boolean withDistance) throws IOException {
        Chunk chunk = new Chunk();
        chunk.start = in.readLong();
        chunk.end = in.readLong();
        chunk.firstRevision = in.readLong();
        chunk.firstIndex = in.readInt();
        chunk.firstTimeMs = in.readLong();
        chunk.lastRevision = in.readLong();
        chunk.lastTimeMs = in.readLong();
        chunk.deletions = in.readInt();
        chunk.heapBytes = in.readInt();
        chunk.referenceDistance = withDistance ? in.readInt() : 0;
        return chunk;
    }

    /**
     * Reads the chunk's changes. Throws unless they begin at {@link #firstRevision} and
     * {@link #firstIndex}, and follow each other without a gap.
     */
    List<RecordedChange> read(ChangeSource source) throws UnreadableChange {
        List<RecordedChange> read = new ArrayList<>();
        RecordedChange last = null;
        while (last == null || last.end() < end) {
            RecordedChange next = source.at(last == null ? start : last.end());
            if (last == null
                    ? next.revision() != firstRevision || next.index() != firstIndex
                    : !last.precedes(next)) {
                throw new UnreadableChange(
                        next.position(), "found a different record than expected");
            }
            read.add(next);
            last = next;
        }
        return read;
    }
}
