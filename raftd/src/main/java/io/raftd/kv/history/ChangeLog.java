package io.raftd.kv.history;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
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
 * The changes that this node has, in chunks, oldest first. The newest chunks, and all that are not
 * written yet, also have their changes in the heap. A change is never modified once it is added, so
 * readers can share it without copying it.
 */
final class ChangeLog {
    final HistorySpace space;
    final ChunkWriter writer;
    final ReadQueue reads;
    private final ChunkCache cache;
    private final List<Chunk> chunks;

    /** The newest chunks, which still have their changes in the heap. */
    private final ArrayDeque<Chunk> recent = new ArrayDeque<>();

    private long recentBytes;

    /** How many of the {@link #recentBytes} are old pages that {@link Deletions} keep alive. */
    private long sharedBytes;

    /** The store's keys before the large revision that is being applied, for {@link #pack}. */
    private @Nullable KeyTree beforeRevision;

    private @Nullable Chunk open;
    private long end;
    private long missingThrough = -1;

    /**
     * The position from which the files are intact, so that a change may refer to them. After a
     * restart, it can lie before the first chunk, because of back-references from the chunks.
     */
    private long intactFrom;

    ChangeLog(HistorySpace space) {
        this(space, new BackReferenceCheck.Result(List.of(), 0, -1), 0);
    }

    /**
     * Creates a log that begins with the chunks in {@code written}, which were recovered from the
     * files. The next change is added at position {@code end}.
     */
    ChangeLog(HistorySpace space, BackReferenceCheck.Result written, long end) {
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
        return chunks.isEmpty() ? end : chunks.getFirst().start;
    }

    long end() {
        return end;
    }

    /**
     * Returns the newest revision that is incomplete on this node, because one of its changes was
     * dropped or cannot be read. Returns -1 if there is none.
     */
    long missingThrough() {
        return missingThrough;
    }

    /**
     * Returns the heap of the {@link Chunk} objects, and of the changes that overflow the buffer.
     */
    long heapBytes() {
        return (long) Chunk.BYTES * chunks.size() + Math.max(0, recentBytes - space.bufferBytes());
    }

    /** Returns whether the next change may refer to the change at a position. */
    boolean isReferable(long position) {
        return position >= Math.max(intactFrom, start())
                && end - position <= space.referenceDistance(writer.allowance())
                && !writer.isFailing();
    }

    /**
     * Returns the index of the oldest chunk that fits on the disk. It is within the allowance, or
     * it is within the capacity and a chunk within the allowance refers to it.
     */
    int firstThatFits() {
        int allowed = chunkAt(end - writer.allowance());
        int withinCapacity = Math.min(allowed, chunkAt(end - writer.capacity()));
        return Math.max(firstNeededBy(allowed), withinCapacity);
    }

    /** Returns the index of the oldest chunk that the chunks from {@code first} on need. */
    int firstNeededBy(int first) {
        long needed = end;
        for (Chunk chunk : chunks.subList(first, chunks.size())) {
            if (chunk.start - needed >= ChangeFormat.MAX_REFERENCE_DISTANCE) {
                break;
            }
            needed = Math.min(needed, chunk.needs());
        }
        return chunkAt(needed);
    }

    /**
     * Appends a change, whose position must be {@link #end}. Returns whether the change is the
     * first of a new chunk.
     */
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

    /**
     * Closes the chunk that is being filled and queues it for writing, so that all changes so far
     * will reach the files.
     */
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

    /**
     * Converts a chunk of deletions that must wait for the disk to {@link Deletions}, unless those
     * and the tree pages that they keep alive would take twice the heap or more.
     */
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

    /**
     * Frees the heap copies of written chunks, oldest first, until the rest fit into the buffer.
     * The copies of dropped chunks are freed in any case. A freed chunk counts as missing if the
     * files no longer have all that it needs.
     */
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

    /**
     * Returns the changes of each chunk that is in the heap, as lists that another thread may read.
     */
    List<List<RecordedChange>> inHeap() {
        List<List<RecordedChange>> changes = new ArrayList<>();
        recent.forEach(chunk -> changes.add(requireNonNull(chunk.changes)));
        if (open != null) {
            changes.set(changes.size() - 1, List.copyOf(requireNonNull(open.changes)));
        }
        return changes;
    }

    /**
     * Returns the changes of the chunk at an index, or null if the caller must wait for a read.
     *
     * @param withOldValues the keys whose changes must include their old values, or null for none
     */
    @Nullable
    List<RecordedChange> changes(int chunk, @Nullable KeyRange withOldValues, WorkBudget budget) {
        List<RecordedChange> changes = chunks.get(chunk).changes;
        return changes == null ? cache.get(chunks, chunk, withOldValues, budget) : changes;
    }

    /**
     * Returns the index of the chunk that contains a position. If none does, it returns the index
     * of the first later chunk, or the number of chunks.
     */
    int chunkAt(long position) {
        return Search.first(chunks, chunk -> chunk.end > position);
    }

    /**
     * Returns the index of the first chunk that has a change of this revision or a later one, or
     * the number of chunks if none has.
     */
    int chunkOf(long revision) {
        return Search.first(chunks, chunk -> chunk.lastRevision >= revision);
    }

    /** Returns whether all changes at and after a position are in the heap. */
    boolean isRecent(long position) {
        return !recent.isEmpty() && recent.element().start <= position;
    }

    /** Returns the change at a position for which {@link #isRecent} is true. */
    RecordedChange recentAt(long position) throws UnreadableChange {
        return ChangeReader.find(requireNonNull(chunks.get(chunkAt(position)).changes), position);
    }

    /**
     * Returns the position of the first change in or after a revision, or {@link #end}. If that
     * change is only in the files, it returns the start of its chunk instead.
     */
    long positionOf(long revision) {
        int i = chunkOf(revision);
        return i == chunks.size()
                ? end
                : first(i, change -> change.revision() >= revision)
                        .map(RecordedChange::position)
                        .orElse(chunks.get(i).start);
    }

    /**
     * Returns the time of the first change in or after a revision, or {@code nowMs}. If that change
     * is only in the files, the result may be as late as the end of its chunk.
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

    /**
     * Returns the first revision after a time, or Long.MAX_VALUE. If that revision is only in the
     * files, it returns the first revision of its chunk instead.
     */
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
     * Drops the oldest {@code count} chunks, but never the chunk that is still being filled.
     * Returns how many of the dropped changes were deletions of a key.
     */
    long drop(int count) {
        int dropped = Math.min(count, chunks.size() - (open == null ? 0 : 1));
        long deletions = forget(dropped);
        if (dropped > 0) {
            dropReferenced();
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

    /** Has all bytes before the first chunk deleted, even if later chunks refer to them. */
    private void dropReferenced() {
        loseBefore(start());
        writer.deleteBefore(start());
        evict();
    }

    /**
     * Records that the bytes before a position are gone. The chunks that lie in them or refer to
     * them then count as missing. One with a copy in the heap does so only after {@link #evict}.
     */
    private void loseBefore(long position) {
        intactFrom = Math.max(intactFrom, position);
        int last = Chunk.lastLostBefore(chunks, intactFrom);
        if (last >= 0) {
            missingThrough = Math.max(missingThrough, chunks.get(last).lastRevision);
        }
    }

    /**
     * Gives up the history up to an unreadable change, and warns if that makes it shorter.
     *
     * <p>A failure that names no position is blamed on the first chunk. If the change lies before
     * the first chunk, and a change that is still wanted refers to it, all bytes before the first
     * chunk are given up.
     */
    private void failed(IOException failure) {
        long position = failure instanceof UnreadableChange change ? change.position : start();
        long before = missingThrough;
        if (position >= start() && position < end) {
            Chunk damaged = chunks.get(chunkAt(position));
            missingThrough = Math.max(missingThrough, damaged.lastRevision);
            loseBefore(damaged.end);
        } else if (!chunks.isEmpty()
                && failure instanceof UnreadableChange referenced
                && referenced.referrer() > missingThrough) {
            dropReferenced();
        }
        if (missingThrough > before) {
            space.warnings().accept(History.shortened(failure, missingThrough + 1));
        }
    }

    /**
     * Releases all changes in the heap, and runs {@code then} once no write to the files is in
     * progress.
     */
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
