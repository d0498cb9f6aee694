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
 * The <i>history</i> that this node has: the list of recent changes (puts and deletions) to the
 * keys of the key-value store, oldest first. A change is addressed by its <i>position</i>, which is
 * its byte offset in the history's files. Consecutive changes are grouped into {@link Chunk}s,
 * which are written, read and dropped together.
 *
 * <p>The newest chunks, and all chunks that are not written yet, also have their changes in the
 * heap. The heap that is planned for those changes is the <i>buffer for new changes</i>. A change
 * is never modified once it is added, so readers can share it without copying it.
 *
 * <p>A change records the key's old and new value. To save space, a change may <i>borrow</i> its
 * old value: the files then have that value only in the key's previous change, the <i>lender</i>.
 * So an old chunk may have to stay in the files although nobody asks for its revisions. And if a
 * chunk is lost, the later changes that borrow from it can no longer be read from the files either.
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

    /**
     * How many of the {@link #recentBytes} are taken by outdated pages (nodes) of the store's
     * copy-on-write tree of keys. A chunk that only deletes keys may be kept in the compact form
     * {@link Deletions}. That form points to the deleted values in the tree's old pages instead of
     * copying them, and so keeps those pages from being garbage collected.
     */
    private long sharedBytes;

    /**
     * The store's tree of all keys as it was before the revision that is now being applied. It is
     * set only during a revision that is so large that it is applied in several steps, and is null
     * otherwise. {@link #pack} looks up the deleted values in it.
     */
    private @Nullable KeyTree beforeRevision;

    private @Nullable Chunk open;
    private long end;
    private long missingThrough = -1;

    /**
     * The position from which the files are intact. The bytes before it have been dropped or are
     * damaged, so no change may borrow from them. After a restart, this position can lie before the
     * first chunk. The bytes in between belong to no chunk, and are kept only because they contain
     * lenders.
     */
    private long intactFrom;

    ChangeLog(HistorySpace space) {
        this(space, new LenderCheck.Result(List.of(), 0, -1), 0);
    }

    /**
     * Creates a log that begins with the chunks in {@code written}, which were recovered from the
     * files. The next change is added at position {@code end}.
     */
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

    /**
     * Returns the newest revision that is incomplete on this node, because one of its changes was
     * dropped or cannot be read. Returns -1 if there is none.
     */
    long missingThrough() {
        return missingThrough;
    }

    /**
     * Returns how many bytes of heap this object takes in addition to its fixed-size buffers. That
     * is the size of the {@link Chunk} objects without their changes, plus any bytes by which the
     * changes in the heap overflow the buffer for new changes.
     */
    long heapBytes() {
        return (long) Chunk.BYTES * chunks.size() + Math.max(0, recentBytes - space.bufferBytes());
    }

    /**
     * Returns whether the next change may borrow its old value from the change at {@code position}.
     * That change must be intact and not too far back, and writes to the files must not be failing.
     */
    boolean lends(long position) {
        return position >= Math.max(intactFrom, start())
                && end - position <= space.borrowingDistance(writer.allowance())
                && !writer.isFailing();
    }

    /**
     * Returns the index of the oldest chunk that fits into the history's disk space. All earlier
     * chunks must be dropped.
     *
     * <p>Two limits apply, both counted back from the end of the history. The <i>allowance</i> is
     * the number of bytes of the newest changes that are kept for readers. Older chunks stay too if
     * those changes borrow from them, but only as far back as the <i>capacity</i>, which is the
     * disk space for the changes and their lenders together.
     */
    int firstThatFits() {
        int allowed = chunkAt(end - writer.allowance());
        int withinCapacity = Math.min(allowed, chunkAt(end - writer.capacity()));
        return Math.max(firstNeededBy(allowed), withinCapacity);
    }

    /**
     * Returns the index of the oldest chunk from which any chunk at index {@code first} or later
     * borrows an old value. Returns {@code first} if none of them borrows from an earlier chunk.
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
     * Tries to reduce the heap that a chunk takes while it waits to be written. If all of the
     * chunk's changes are deletions, they are converted to the compact form {@link Deletions},
     * which points to the deleted values instead of copying them. The conversion is skipped if the
     * result, including the tree pages that it keeps alive, would take twice the heap or more.
     *
     * @param before the store's tree of keys from before the deletions, which has the deleted
     *     values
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
     * Frees the heap copies of chunks that have been written, oldest first, until the remaining
     * copies fit into the buffer for new changes. The copies of dropped chunks are freed in any
     * case. If the files no longer have all bytes that a freed chunk needs, {@link #missingThrough}
     * rises to that chunk's last revision.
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
     * Returns the changes of the chunk at an index. Returns null if the changes, or borrowed old
     * values that the caller wants, must first be read from the files. The method then starts that
     * read, and the caller should ask again when it is done.
     *
     * @param withOldValues the keys whose changes must include their old values, or null for none
     * @param quota the caller's budget of work for its current run on the event loop. If a read is
     *     started, that run is ended, and the caller runs again when the read is done.
     */
    @Nullable
    List<RecordedChange> changes(int chunk, @Nullable KeyRange withOldValues, Quota quota) {
        List<RecordedChange> changes = chunks.get(chunk).changes;
        return changes == null ? cache.get(chunks, chunk, withOldValues, quota) : changes;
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
     * Returns the position of the first change in or after a revision, or {@link #end} if there is
     * none. If that change is only in the files, the method does not read it. It returns the start
     * of the change's chunk instead, which may be a little earlier.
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
     * Returns the time of the first change in or after a revision, or {@code nowMs} if there is
     * none. If that change is only in the files, the method does not read it. The result may then
     * be as late as the last change of the same chunk.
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
     * Returns the first revision that was made after a time, or Long.MAX_VALUE if there is none. If
     * that revision is only in the files, the method does not read it. It returns the first
     * revision of the same chunk instead, which may be a little older.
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

    /**
     * Has all bytes before the first chunk deleted from the files, even if later chunks borrow old
     * values from those bytes. Such a later chunk counts as missing ({@link #missingThrough}) at
     * once if it is only in the files. If it also has a copy in the heap, it stays readable until
     * {@link #evict} frees that copy.
     */
    private void dropLenders() {
        loseBefore(start());
        writer.deleteBefore(start());
        evict();
    }

    /**
     * Records that the bytes before a position are gone from the files. It raises
     * {@link #missingThrough} to the last revision of the newest chunk that becomes unreadable: a
     * chunk that lies in those bytes or borrows from them, and has no copy in the heap. A chunk
     * with a copy in the heap still has all of its values, so it counts as missing only when
     * {@link #evict} frees that copy.
     */
    private void loseBefore(long position) {
        intactFrom = Math.max(intactFrom, position);
        int last = Chunk.lastLostBefore(chunks, intactFrom);
        if (last >= 0) {
            missingThrough = Math.max(missingThrough, chunks.get(last).lastRevision);
        }
    }

    /**
     * Handles a failed read from the files by giving up the history up to the unreadable change,
     * and warns if that makes the history shorter.
     *
     * <p>If the unreadable change lies in a chunk, that chunk and all earlier ones count as
     * missing. A failure that names no position is blamed on the first chunk. If the unreadable
     * change is a lender before the first chunk, and its borrower does not count as missing yet,
     * all bytes before the first chunk are given up. In either case, {@link #loseBefore} decides
     * which later chunks are missing too, because they borrow from the lost bytes.
     */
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
