package io.raftd.kv.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run of consecutive changes, which are written, read and dropped together. Its positions,
 * revisions and times stay in the heap even when the changes are only in the files.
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

    /** The heap size of the changes. */
    int heapBytes;

    /** How far before {@link #start} the changes borrow old values. */
    private int reach;

    /** The changes, or null if only the files have them. */
    @Nullable
    List<RecordedChange> changes;

    /** Returns the heap that the changes take now. */
    long heldBytes() {
        return changes instanceof Deletions packed
                ? packed.ownBytes() + packed.sharedBytes()
                : heapBytes;
    }

    /** Describes changes that are in the files. */
    static Chunk of(List<RecordedChange> written) {
        Chunk chunk = new Chunk();
        written.forEach(chunk::cover);
        return chunk;
    }

    /** Extends the chunk's bounds to include a change just before or after it. */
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
        reach = (int) (start - needs);
    }

    /** Returns the first position that a reader of these changes needs. */
    long needs() {
        return start - reach;
    }

    /** Returns whether the chunk is unreadable once the bytes before a position are gone. */
    boolean isLostBefore(long position) {
        return changes == null && needs() < position;
    }

    /** Returns the index of the last chunk that {@link #isLostBefore} a position, or -1. */
    static int lastLostBefore(List<Chunk> chunks, long position) {
        int last = Search.first(
                chunks, chunk -> chunk.start - position >= ChangeFormat.MAX_BORROWING_DISTANCE);
        do {
            last--;
        } while (last >= 0 && !chunks.get(last).isLostBefore(position));
        return last;
    }

    /** Returns whether to end this chunk here. Small revisions are not divided. */
    boolean isFull(long chunkBytes, boolean betweenRevisions) {
        return heapBytes >= (betweenRevisions ? chunkBytes : 2 * chunkBytes);
    }

    void describeTo(DataOutput out, boolean withReach) throws IOException {
        out.writeLong(start);
        out.writeLong(end);
        out.writeLong(firstRevision);
        out.writeInt(firstIndex);
        out.writeLong(firstTimeMs);
        out.writeLong(lastRevision);
        out.writeLong(lastTimeMs);
        out.writeInt(deletions);
        out.writeInt(heapBytes);
        if (withReach) {
            out.writeInt(reach);
        }
    }

    static Chunk describedBy(DataInput in, boolean withReach) throws IOException {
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
        chunk.reach = withReach ? in.readInt() : 0;
        return chunk;
    }

    /** Reads the changes, and checks that they are the ones described. */
    List<RecordedChange> read(ChangeSource source) throws UnreadableChange {
        List<RecordedChange> read = new ArrayList<>();
        RecordedChange last = null;
        while (last == null || last.end() < end) {
            RecordedChange next = source.at(last == null ? start : last.end());
            if (last == null
                    ? next.revision() != firstRevision || next.index() != firstIndex
                    : !last.precedes(next)) {
                throw new UnreadableChange(next.position(), "the change belongs elsewhere");
            }
            read.add(next);
            last = next;
        }
        return read;
    }
}
