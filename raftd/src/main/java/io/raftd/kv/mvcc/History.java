package io.raftd.kv.mvcc;

import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.mvcc.HistoryChunk.Field;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.StateHash;
import io.raftd.work.Quota;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The recent changes to the keys, oldest first, for watches and for reads at an old revision. Each
 * change has a position, which counts up and never repeats.
 *
 * <pre>
 *   reclaimed      readable      first                        end
 *       | dropped      | overflow    | the replicated history     |
 * </pre>
 *
 * <p>The replicated history holds every change from revision {@link #oldest} on, within a limit in
 * bytes. It is part of the digest and of snapshots. Dropping changes only moves {@code first};
 * {@link #reclaim} frees their memory afterwards, in slices.
 *
 * <p>Some changes stay readable on this node although the replicated history has dropped them. This
 * <i>overflow</i> is the newest revision, however large it is, and whatever the node's clients ask
 * for with {@link #retainFrom}.
 *
 * <p>The changes of one key form a chain, newest first. It starts at the key's cell, or at its
 * tombstone if the key is deleted. A read at an old revision follows only these chains.
 */
public final class History {
    /** The limit with which a history starts, and the highest limit at feature level 2. */
    public static final long INITIAL_LIMIT = MvccCommand.SMALL_HISTORY_BYTES;

    /** The hash seed: "history" in ASCII. */
    private static final long HISTORY_TAG = 0x686973746f7279L;

    /** The approximate heap size of a change without its key and values. */
    private static final int OVERHEAD = 192;

    private final ChunkRing chunks;

    /** Points from each deleted key to its deletion, until that change is reclaimed. */
    private final KeyTree tombstones;

    private long limit;
    private long oldest;
    private long oldestReadable;
    private long retainedFrom = Long.MAX_VALUE;
    private long reclaimed;
    private long readable;
    private long first;
    private long end;

    /** The total size of all changes ever added. */
    private long addedBytes;

    /** The sum of the hashes of all changes ever added. */
    private long addedDigest;

    /** The changes before this position came from a snapshot, which does not record their time. */
    private long firstTimed;

    /** The time of the newest change that the limit has pushed out, if it is known. */
    private long trimmedMs = Long.MIN_VALUE;

    /** The revision of the last {@link #compact}. Snapshots do not record it. */
    private long compacted;

    /**
     * Creates an empty history.
     *
     * @param limit the size limit, or 0 if the store does not keep a history yet
     */
    public History(long limit, long oldest) {
        chunks = new ChunkRing();
        tombstones = new KeyTree();
        this.limit = limit;
        this.oldest = oldest;
        oldestReadable = oldest;
    }

    private History(History original, ChunkRing chunks, KeyTree tombstones) {
        this.chunks = chunks;
        this.tombstones = tombstones;
        limit = original.limit;
        oldest = original.oldest;
        oldestReadable = original.oldestReadable;
        reclaimed = original.reclaimed;
        readable = original.readable;
        first = original.first;
        end = original.end;
        addedBytes = original.addedBytes;
        addedDigest = original.addedDigest;
        firstTimed = original.firstTimed;
        trimmedMs = original.trimmedMs;
        compacted = original.compacted;
    }

    /** Returns an independent copy in O(1), which another thread may use. */
    History fork() {
        return new History(this, chunks.fork(), tombstones.fork());
    }

    /** Returns a read-only copy in O(1), which must be closed with {@link #unpin}. */
    History pin() {
        return new History(this, chunks.pin(), tombstones.pin());
    }

    void unpin() {
        chunks.unpin();
        tombstones.unpin();
    }

    /** Returns an empty history whose positions follow those of this one. */
    History successor(long newOldest) {
        History next = new History(limit, newOldest);
        next.end = (end / HistoryChunk.CHANGES + 1) * HistoryChunk.CHANGES;
        next.first = next.end;
        next.readable = next.end;
        next.reclaimed = next.end;
        return next;
    }

    public long limit() {
        return limit;
    }

    /** Returns the revision at which the replicated history starts. */
    public long oldest() {
        return oldest;
    }

    /** Returns the revision from which this node has every change. */
    long oldestReadable() {
        return oldestReadable;
    }

    public long first() {
        return first;
    }

    public long end() {
        return end;
    }

    /** Returns the size of the replicated history. */
    public long bytes() {
        return addedBytes - bytesBefore(first);
    }

    /** Returns the size of the replicated changes that are newer than the given cluster time. */
    long bytesSince(long timeMs) {
        return addedBytes - bytesBefore(search(first, p -> get(p, Field.TIME_MS) > timeMs));
    }

    /**
     * Returns a cluster time that the replicated history reaches back to, or else {@code nowMs}.
     */
    public long oldestMs(long nowMs) {
        return first == end ? nowMs : get(first, Field.TIME_MS);
    }

    /** Returns the time of the newest change that the limit has pushed out, or Long.MIN_VALUE. */
    long trimmedMs() {
        return trimmedMs;
    }

    public long digest() {
        long dropped = first == end ? addedDigest : get(first, Field.DIGEST_BEFORE);
        return addedDigest
                - dropped
                + new StateHash(HISTORY_TAG).add(limit).add(oldest).end();
    }

    /** Returns a change's share of the digest. */
    public static long hash(long revision, @Nullable Cell before, @Nullable Cell after) {
        return new StateHash(HISTORY_TAG)
                .add(revision)
                .add(before == null ? 0 : before.hash())
                .add(after == null ? 0 : after.hash())
                .end();
    }

    /** Returns how much memory this pinned copy holds that the current history has let go. */
    long retainedBytes(History current) {
        boolean replaced = current.reclaimed > end;
        long released = replaced ? addedBytes : current.bytesBefore(current.reclaimed);
        return released - bytesBefore(reclaimed);
    }

    private long bytesBefore(long position) {
        return position == end ? addedBytes : get(position, Field.BYTES_BEFORE);
    }

    private long get(long position, Field field) {
        return chunks.at(position).get(position, field);
    }

    /** Returns the chunk that holds a change. */
    public HistoryChunk chunk(long position) {
        return chunks.at(position);
    }

    public long revision(long position) {
        return get(position, Field.REVISION);
    }

    /** Returns the position of the first readable change at or after a revision, or the end. */
    long positionOf(long revision) {
        return search(readable, p -> revision(p) >= revision);
    }

    /**
     * Returns the first position from {@code start} on that passes a test, or the end. All later
     * positions must pass too. The steps double, so a position near the start is found at once.
     */
    private long search(long start, LongPredicate test) {
        long low = start;
        long high = start;
        for (long step = 1; high < end && !test.test(high); step *= 2) {
            low = high + 1;
            high = Math.min(end, high + step);
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the deleted keys. A tombstone's create revision is the revision of the deletion. */
    public KeyTree tombstones() {
        return tombstones;
    }

    /**
     * Returns a key's cell as it was before position {@code since}, or null if the key was absent.
     *
     * @param newest the position of the key's last change, at least {@code since}
     * @param searched is told the work of each change that the search passes
     */
    @Nullable
    PackedCell cellBefore(byte[] key, long newest, long since, LongConsumer searched) {
        // Wanted is the key's first change from `since` on. A busy key has a long chain, but then
        // that change is usually close to `since`, so the search runs from both ends.
        long back = newest;
        for (long forth = since; get(back, Field.PREVIOUS) >= since; forth++) {
            if (chunk(forth).compareKey(forth, key) == 0) {
                return chunk(forth).before(forth);
            }
            back = get(back, Field.PREVIOUS);
            searched.accept(Quota.KEY / 4);
        }
        return chunk(back).before(back);
    }

    /** Records a change at position {@link #end}. */
    public void add(
            byte[] key, long revision, long timeMs, @Nullable Cell before, @Nullable Cell after) {
        if (end % HistoryChunk.CHANGES == 0) {
            chunks.add(reclaimed, end);
        }
        HistoryChunk chunk = chunks.writable(end);
        chunk.write(end, key, before, after);
        chunk.set(end, Field.REVISION, revision);
        chunk.set(end, Field.TIME_MS, timeMs);
        chunk.set(end, Field.PREVIOUS, before == null ? revive(key) : before.position());
        chunk.set(end, Field.BYTES_BEFORE, addedBytes);
        chunk.set(end, Field.DIGEST_BEFORE, addedDigest);
        if (after == null) {
            tombstones.put(key, Cell.pointer(revision, end));
        }
        addedBytes += (long) OVERHEAD + key.length + valueBytes(before) + valueBytes(after);
        addedDigest += hash(revision, before, after);
        end++;
    }

    private static int valueBytes(@Nullable Cell cell) {
        return cell == null ? 0 : cell.value().length;
    }

    /** Removes a key's tombstone, and returns the position of the deletion. */
    private long revive(byte[] key) {
        long deletion = deletionOf(key);
        if (deletion != Cell.NOWHERE) {
            tombstones.remove(key);
        }
        return deletion;
    }

    private long deletionOf(byte[] key) {
        PackedCell tombstone = tombstones.find(key);
        return tombstone == null ? Cell.NOWHERE : tombstone.position();
    }

    /** Notes that the changes so far came from a snapshot, and are older than they say. */
    public void loaded() {
        firstTimed = end;
    }

    public void setLimit(long bytes) {
        limit = bytes;
    }

    /** Keeps the changes from a revision on readable, if they still are. */
    void retainFrom(long revision) {
        retainedFrom = revision;
    }

    long overflowBytes() {
        return bytesBefore(first) - bytesBefore(readable);
    }

    /** Drops the oldest revisions until the replicated history is within its limit. */
    void trim() {
        if (bytes() > limit) {
            long last = search(first, p -> addedBytes - bytesBefore(p) <= limit) - 1;
            trimmedMs = last < firstTimed ? trimmedMs : get(last, Field.TIME_MS);
            dropBefore(revision(last) + 1);
        }
        long needed = Math.min(oldest, retainedFrom);
        if (readable < end) {
            needed = Math.min(needed, revision(end - 1));
        }
        if (needed > oldestReadable) {
            readable = positionOf(needed);
            oldestReadable = needed;
        }
    }

    /** Drops the changes before a revision from the replicated history, as a client has asked. */
    public void compact(long revision) {
        dropBefore(revision);
        compacted = revision;
    }

    public long compacted() {
        return compacted;
    }

    private void dropBefore(long revision) {
        first = search(first, p -> revision(p) >= revision);
        oldest = revision;
    }

    /** Frees the memory of dropped changes. Returns false if the quota ran out first. */
    public boolean reclaim(Quota quota) {
        for (; reclaimed < readable; reclaimed++) {
            if (quota.isUsedUp()) {
                return false;
            }
            quota.spend(Quota.KEY);
            HistoryChunk chunk = chunk(reclaimed);
            if (chunk.after(reclaimed) == null) {
                byte[] key = chunk.key(reclaimed);
                if (deletionOf(key) == reclaimed) {
                    tombstones.remove(key);
                }
            }
            if (chunk.hasLargeValues()) {
                chunks.writable(reclaimed).releaseLargeValues(reclaimed);
            }
            if ((reclaimed + 1) % HistoryChunk.CHANGES == 0) {
                chunks.remove(reclaimed);
            }
        }
        return true;
    }
}
