package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.Quota;
import io.raftd.keys.KeyRange;
import io.raftd.kv.tree.KeyTree;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes that this node has, oldest first. The newest ones, and all that are not written yet,
 * are in the heap. Nothing in it ever changes, so readers need no copy.
 */
final class ChangeLog {
    final HistorySpace space;
    final ChunkWriter writer;
    final ReadQueue reads;
    private final ChunkCache cache;
    private final List<Chunk> chunks;

    /** The last chunks, whose changes are in the heap. */
    private final ArrayDeque<Chunk> recent = new ArrayDeque<>();

    private long recentBytes;

    /** The part of {@link #recentBytes} that is in old trees of the keys. */
    private long sharedBytes;

    /** The keys before the large revision that is being written, or null. */
    private @Nullable KeyTree beforeRevision;

    private @Nullable Chunk open;
    private long end;
    private long missingThrough = -1;

    /**
     * The position before which bytes are dropped or damaged. Between it and the first chunk, the
     * files may have only the changes that later ones borrow from.
     */
    private long intactFrom;

    ChangeLog(HistorySpace space) {
        this(space, new LenderCheck.Result(List.of(), 0, -1), 0);
    }

    /** Continues the given chunks, which are in the files. */
    ChangeLog(HistorySpace space, LenderCheck.Result written, long end) {
        this.space = space;
        this.end = end;
        chunks = new ArrayList<>(written.chunks());
        writer = new ChunkWriter(space, end, this::evict);
        reads = new ReadQueue(space.files()::open, this::inHeap, this::failed);
        cache = new ChunkCache(reads, space.bufferBytes());
        intactFrom = written.needs();
        missingThrough = written.lostThrough();
    }

    List<Chunk> chunks() {
        return chunks;
    }

    long start() {
        return chunks.isEmpty() ? end : chunks.get(0).start;
    }

    long end() {
        return end;
    }

    /** Returns the last revision of which a change was dropped or cannot be read, or -1. */
    long missingThrough() {
        return missingThrough;
    }

    /** Returns the heap that this log takes beyond its buffers. */
    long heapBytes() {
        return (long) Chunk.BYTES * chunks.size() + Math.max(0, recentBytes - space.bufferBytes());
    }

    /** Returns whether the next change may borrow its old value from the change at a position. */
    boolean lends(long position) {
        return position >= Math.max(intactFrom, start())
                && end - position <= space.borrowingDistance(writer.allowance())
                && !writer.isFailing();
    }

    /**
     * Returns the index of the first chunk that the disk has room for. Chunks before the allowance
     * stay as lenders, but only within the capacity.
     */
    int firstThatFits() {
        int allowed = chunkAt(end - writer.allowance());
        int withinCapacity = Math.min(allowed, chunkAt(end - writer.capacity()));
        return Math.max(firstNeededBy(allowed), withinCapacity);
    }

    /**
     * Returns the index of the oldest chunk that those from {@code first} on borrow from, or
     * {@code first} if there is none.
     */
    int firstNeededBy(int first) {
        long needed = end;
        for (Chunk chunk : chunks.subList(first, chunks.size())) {
            if (chunk.start - needed >= ChangeFormat.MAX_BORROWING_DISTANCE) {
                break;
            }
            needed = Math.min(needed, chunk.needs());
        }
        return chunkAt(needed);
    }

    /** Appends a change, whose position must be {@link #end}. Returns whether it begins a chunk. */
    boolean add(RecordedChange change) {
        if (open != null && open.isFull(space.chunkBytes(), change.index() == 0)) {
            seal();
        }
        if (open == null) {
            open = new Chunk();
            open.changes = new ArrayList<>();
            chunks.add(open);
            recent.add(open);
        }
        requireNonNull(open.changes).add(change);
        open.cover(change);
        recentBytes += change.heapBytes();
        end = open.end;
        return change.position() == open.start;
    }

    /** Ends the current chunk, so that all changes so far are written to the files. */
    void seal() {
        Chunk complete = open;
        open = null;
        if (complete != null) {
            long deletedBytes = 0;
            for (RecordedChange change : requireNonNull(complete.changes)) {
                deletedBytes += change.after() == null ? change.heapBytes() : 0;
            }
            if (writer.isBehind() && beforeRevision != null) {
                pack(complete, beforeRevision);
            }
            writer.write(complete, deletedBytes);
            evict();
        }
    }

    /** Makes a chunk that has to wait for the disk smaller, if it consists of deletions. */
    private void pack(Chunk chunk, KeyTree before) {
        Deletions packed = Deletions.of(requireNonNull(chunk.changes), before);
        if (packed != null && packed.ownBytes() + packed.sharedBytes() < 2L * chunk.heapBytes) {
            chunk.changes = packed;
            recentBytes += chunk.heldBytes() - chunk.heapBytes;
            sharedBytes += packed.sharedBytes();
        }
    }

    void shareWith(@Nullable KeyTree before) {
        beforeRevision = before;
    }

    long sharedBytes() {
        return sharedBytes;
    }

    /** Removes written chunks from the heap, oldest first, until the rest fit the buffer. */
    private void evict() {
        while (!recent.isEmpty()
                && recent.element().end <= writer.written()
                && (recentBytes > space.bufferBytes() || recent.element().end <= start())) {
            Chunk oldest = recent.remove();
            recentBytes -= oldest.heldBytes();
            sharedBytes -= oldest.changes instanceof Deletions packed ? packed.sharedBytes() : 0;
            oldest.changes = null;
            if (oldest.isLostBefore(intactFrom)) {
                missingThrough = Math.max(missingThrough, oldest.lastRevision);
            }
        }
    }

    /** Returns the changes of each chunk that is in the heap, for another thread. */
    List<List<RecordedChange>> inHeap() {
        List<List<RecordedChange>> changes = new ArrayList<>();
        recent.forEach(chunk -> changes.add(requireNonNull(chunk.changes)));
        if (open != null) {
            changes.set(changes.size() - 1, List.copyOf(requireNonNull(open.changes)));
        }
        return changes;
    }

    /** Returns the changes of a chunk. See {@link ChunkCache#get}. */
    @Nullable
    List<RecordedChange> changes(int chunk, @Nullable KeyRange withOldValues, Quota quota) {
        List<RecordedChange> changes = chunks.get(chunk).changes;
        return changes == null ? cache.get(chunks, chunk, withOldValues, quota) : changes;
    }

    /** Returns the index of the chunk that has a position, or else of the next one. */
    int chunkAt(long position) {
        return Search.first(chunks, chunk -> chunk.end > position);
    }

    /** Returns the index of the chunk in which a revision starts, or else of the next one. */
    int chunkOf(long revision) {
        return Search.first(chunks, chunk -> chunk.lastRevision >= revision);
    }

    /** Returns whether all changes from a position on are in the heap. */
    boolean isRecent(long position) {
        return !recent.isEmpty() && recent.element().start <= position;
    }

    /** Returns a change that {@link #isRecent}. */
    RecordedChange recentAt(long position) throws UnreadableChange {
        return ChangeReader.find(requireNonNull(chunks.get(chunkAt(position)).changes), position);
    }

    /** Returns where a revision starts, or where its chunk does if that is not in the heap. */
    long positionOf(long revision) {
        int i = chunkOf(revision);
        return i == chunks.size()
                ? end
                : first(i, change -> change.revision() >= revision)
                        .map(RecordedChange::position)
                        .orElse(chunks.get(i).start);
    }

    /**
     * Returns the time of the first change from a revision on, or {@code nowMs} if there is none.
     * If that change is only in the files, the result may be a little later.
     */
    long timeOf(long revision, long nowMs) {
        int i = chunkOf(revision);
        if (i == chunks.size()) {
            return nowMs;
        }
        Chunk chunk = chunks.get(i);
        return first(i, change -> change.revision() >= revision)
                .map(RecordedChange::timeMs)
                .orElse(chunk.firstRevision >= revision ? chunk.firstTimeMs : chunk.lastTimeMs);
    }

    /** Returns the first revision after a time, or a slightly older one. Long.MAX_VALUE is none. */
    long revisionAfter(long timeMs) {
        int i = Search.first(chunks, chunk -> chunk.lastTimeMs > timeMs);
        return i == chunks.size()
                ? Long.MAX_VALUE
                : first(i, change -> change.timeMs() > timeMs)
                        .map(RecordedChange::revision)
                        .orElse(chunks.get(i).firstRevision);
    }

    private Optional<RecordedChange> first(int chunk, Predicate<RecordedChange> test) {
        return Optional.ofNullable(chunks.get(chunk).changes)
                .map(changes -> changes.get(Search.first(changes, test)));
    }

    /**
     * Drops the first chunks, but not the one being filled. Returns how many deletions they had.
     */
    long drop(int count) {
        int dropped = Math.min(count, chunks.size() - (open == null ? 0 : 1));
        long deletions = forget(dropped);
        if (dropped > 0) {
            dropLenders();
        }
        return deletions;
    }

    private long forget(int count) {
        List<Chunk> dropped = chunks.subList(0, count);
        long deletions = 0;
        for (Chunk chunk : dropped) {
            deletions += chunk.deletions;
            missingThrough = Math.max(missingThrough, chunk.lastRevision);
        }
        dropped.clear();
        return deletions;
    }

    /** Deletes the bytes before the first chunk, which loses the changes that borrow from them. */
    private void dropLenders() {
        loseBefore(start());
        writer.deleteBefore(start());
        evict();
    }

    /**
     * Marks the revisions that need bytes before a position as missing. Chunks in the heap have
     * their old values, so {@link #evict} marks those later.
     */
    private void loseBefore(long position) {
        intactFrom = Math.max(intactFrom, position);
        int last = Chunk.lastLostBefore(chunks, intactFrom);
        if (last >= 0) {
            missingThrough = Math.max(missingThrough, chunks.get(last).lastRevision);
        }
    }

    /** Handles a failed read: marks the revisions that need the change as missing, and warns. */
    private void failed(IOException failure) {
        long position = failure instanceof UnreadableChange change ? change.position : start();
        long before = missingThrough;
        if (position >= start() && position < end) {
            Chunk damaged = chunks.get(chunkAt(position));
            missingThrough = Math.max(missingThrough, damaged.lastRevision);
            loseBefore(damaged.end);
        } else if (!chunks.isEmpty()
                && failure instanceof UnreadableChange lender
                && lender.borrower() > missingThrough) {
            dropLenders();
        }
        if (missingThrough > before) {
            space.warnings().accept(History.shortened(failure, missingThrough + 1));
        }
    }

    /** Lets go of all changes, and runs {@code then} when the files are no longer written. */
    void close(Runnable then) {
        chunks.clear();
        recent.clear();
        cache.clear();
        recentBytes = 0;
        sharedBytes = 0;
        open = null;
        writer.close(then);
    }
}
