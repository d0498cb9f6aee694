package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.files.FileProblem;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.StateHash;
import io.raftd.node.port.Worker;
import java.io.IOException;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes to the keys, and decides when to drop them. All replicas agree on the
 * {@link #oldest} revision, because the outcome of a command can depend on it. From the first
 * {@link #trim} on, only commands move it; until then the {@link Ledger} does too.
 *
 * <p>A node may have more or fewer changes than that ({@link #oldestReadable}). It keeps more for
 * its own clients: the newest revision, and what they ask for with {@link #retainFrom} and
 * {@link #hold}. It has fewer if its files are damaged or exceed their share of the disk.
 *
 * <p>The revisions are ordered as follows:
 *
 * <ul>
 *   <li>{@code compacted <= oldest <= firstChanged}, because a trim moves {@code oldest} past the
 *       last compaction, and the revision that starts a history has no changes.
 *   <li>{@code compacted <= oldestResumable}, because no watch may skip a compaction.
 *   <li>{@code untimedThrough <= newest}, because a snapshot's changes come first.
 *   <li>{@code copiedFrom <= oldest} while a snapshot copies the changes.
 *   <li>{@code oldestReadable} can be on either side of {@code oldest}. At the end of each
 *       revision, it rises to the least of {@code oldest}, {@code retainedFrom} and {@code newest}.
 * </ul>
 */
public final class History {
    /** The feature level from which the files may hold a value only once. */
    public static final int BORROWING_LEVEL = 5;

    /** The hash seed: "trimmed" in ASCII. */
    private static final long TRIMMED_TAG = 0x7472696d6d6564L;

    final ChangeLog log;
    private final Tombstones tombstones;

    /** The revisions from which open views need the changes, and how many views do. */
    private final TreeMap<Long, Integer> held = new TreeMap<>();

    private LongSupplier spareBytes = () -> Long.MAX_VALUE;
    private long leastSpare;
    private @Nullable Ledger ledger;
    private boolean started;
    private boolean closed;
    private boolean mayBorrow;

    /** The first position that a new change may borrow from. {@link #clear} raises it. */
    private long borrowsFrom;

    /** The oldest needed revision when {@link #dropUnneeded} last searched the chunks. */
    private long droppedFor = -1;

    private long oldest;

    /** The first revision from {@link #oldest} on that has changes, or will have. */
    private long firstChanged;

    private long oldestReadable;
    private long retainedFrom = Long.MAX_VALUE;

    /** The revision from which a snapshot is copying the changes, or Long.MAX_VALUE. */
    private long copiedFrom = Long.MAX_VALUE;

    /** The revision of the last change, and its index there. */
    private long newest;

    private int index;
    private long added;
    private int views;

    /** The last revision that was loaded from a snapshot, which does not record times. */
    private long untimedThrough;

    private long squeezedMs = Long.MIN_VALUE;

    /** The {@link #limit} at the time of {@link #squeezedMs}. */
    private long squeezedLimit;

    /** A chunk that this node dropped for lack of room, and that other nodes may still keep. */
    private @Nullable Chunk evicted;

    /** The revision of the last {@link #compact}. Snapshots do not record it. */
    private long compacted;

    private long oldestResumable;

    /** A revision that is known to have no changes, or -1. Snapshots do not record it. */
    private long emptyRevision = -1;

    /** Creates the history of a store that does not keep one yet. */
    public History(HistorySpace space) {
        this(new ChangeLog(space), new Tombstones());
    }

    History(ChangeLog log, Tombstones tombstones) {
        this.log = log;
        this.tombstones = tombstones;
    }

    /** Moves the work on the files off the calling thread. */
    public void runOn(Worker writes, Worker reads) {
        log.writer.runOn(writes);
        log.reads.runOn(reads);
    }

    /** Sets how much heap the tombstones and the unwritten changes may take. */
    public void limitHeap(LongSupplier spare) {
        spareBytes = spare;
    }

    /** Sets how much of the spare heap the unwritten changes must leave. */
    public void leaveSpare(long bytes) {
        leastSpare = bytes;
    }

    /** Selects the format of new changes by the feature level at the last applied entry. */
    public void allow(int featureLevel) {
        mayBorrow = featureLevel >= BORROWING_LEVEL;
    }

    /** Starts an empty history with a ledger. The store is at {@code revision}. */
    public void start(long limit, long newOldest, long revision) {
        started = true;
        ledger = new Ledger(limit);
        clear(newOldest, revision);
    }

    /**
     * Continues a history that was found in the files, and so has no ledger.
     *
     * @param from the revision from which the files have every change
     */
    void resume(long storedOldest, long storedFirstChanged, long from, long revision) {
        started = true;
        oldest = storedOldest;
        firstChanged = storedFirstChanged;
        oldestReadable = from <= firstChanged ? oldest : from;
        newest = revision;
        borrowsFrom = log.positionOf(firstChanged);
    }

    /** Drops all changes, except for the views that hold them. The store is at {@code revision}. */
    public void clear(long newOldest, long revision) {
        ledger = ledger == null ? null : new Ledger(ledger.limit());
        oldest = newOldest;
        oldestReadable = newOldest;
        firstChanged = revision + 1;
        borrowsFrom = log.end();
        compacted = 0;
        oldestResumable = newOldest;
        evicted = null;
        squeezedMs = Long.MIN_VALUE;
        tombstones.forgetThrough(newest, 0);
        log.seal();
    }

    public long spareBytes() {
        return spareBytes.getAsLong();
    }

    /** Returns whether some changes from a revision on must be read from the files. */
    public boolean isCold(long revision) {
        return bytesFrom(revision) > 0 && !log.isRecent(log.positionOf(revision));
    }

    public boolean isStarted() {
        return started;
    }

    public boolean isClosed() {
        return closed;
    }

    public boolean hasLedger() {
        return ledger != null;
    }

    @Nullable
    Ledger ledger() {
        return ledger;
    }

    /** Returns the size limit: that of the ledger, or else the share of this node's disk. */
    public long limit() {
        return ledger != null ? ledger.limit() : started ? log.writer.allowance() : 0;
    }

    public long oldest() {
        return oldest;
    }

    long firstChanged() {
        return firstChanged;
    }

    /** Returns the revision from which this node has every change. */
    public long oldestReadable() {
        return Math.max(oldestReadable, log.missingThrough() + 1);
    }

    public long compacted() {
        return compacted;
    }

    /**
     * Returns the first revision at which a watch may resume although its changes are gone. Earlier
     * ones were compacted or replaced, which a watch must be told. The value is not replicated, and
     * snapshots do not record it.
     */
    public long oldestResumable() {
        return oldestResumable;
    }

    /** Raises {@link #oldestResumable}. */
    public void forbidResumingBefore(long revision) {
        oldestResumable = Math.max(oldestResumable, revision);
    }

    /** Notes that no key changed in a revision, although the history begins after it. */
    public void noteEmpty(long revision) {
        emptyRevision = revision;
    }

    /** Returns the given revision, or the next one if it is known to have no changes. */
    public long skipEmpty(long revision) {
        return revision == emptyRevision ? revision + 1 : revision;
    }

    public Tombstones tombstones() {
        return tombstones;
    }

    /** Returns the position of the next change. */
    public long end() {
        return log.end();
    }

    /** Returns the size of the changes from the oldest revision on. */
    public long bytes() {
        return ledger == null ? bytesFrom(oldest) : ledger.bytesFrom(oldest);
    }

    /** Returns the size that the changes from a revision on have in the files. */
    public long bytesFrom(long revision) {
        return log.end() - log.positionOf(revision);
    }

    /** Returns the size of all changes that this node has. */
    private long storedBytes() {
        return log.end() - log.start();
    }

    /** Returns how many changes this object has recorded. */
    public long added() {
        return added;
    }

    /** Returns the heap that the history takes, apart from its buffers and tombstones. */
    public long heapBytes() {
        return log.heapBytes() + (ledger == null ? 0 : ledger.heapBytes());
    }

    /**
     * Returns about when the oldest readable change was made, or {@code nowMs} if there is none.
     */
    public long oldestMs(long nowMs) {
        return log.timeOf(Math.max(oldest, oldestReadable()), nowMs);
    }

    /**
     * Returns the time of the newest change that a trim or a size limit has dropped. Returns
     * Long.MIN_VALUE if there is none, or if the limit has doubled since then.
     */
    long squeezedMs() {
        return limit() / 2 >= squeezedLimit ? Long.MIN_VALUE : squeezedMs;
    }

    /** Returns a chunk that this node has dropped ahead of the cluster, or null. */
    @Nullable
    Chunk evicted() {
        return evicted != null && evicted.lastRevision > oldest ? evicted : null;
    }

    public long digest() {
        return ledger == null ? hash(oldest, firstChanged) : ledger.digest(oldest);
    }

    /** Returns the digest of a history without a ledger. */
    public static long hash(long oldest, long firstChanged) {
        return new StateHash(TRIMMED_TAG).add(oldest).add(firstChanged).end();
    }

    /** Records a change at position {@link #end}. */
    public void add(
            byte[] key,
            long revision,
            long logIndex,
            long timeMs,
            @Nullable Cell before,
            @Nullable Cell after) {
        long position = log.end();
        long previous = before == null ? tombstones.take(key) : before.position();
        index = revision == newest ? index + 1 : 0;
        added++;
        newest = revision;
        if (after == null) {
            tombstones.add(key, before, revision, position);
            limitTombstones();
        }
        RecordedChange change = new RecordedChange(
                        position,
                        format(before),
                        0,
                        revision,
                        index,
                        logIndex,
                        timeMs,
                        previous,
                        tombstones.since(),
                        key,
                        before,
                        after,
                        0)
                .measured();
        boolean beginsChunk = log.add(change);
        if (ledger != null) {
            ledger.add(change);
        }
        if (log.writer.isFailing() || beginsChunk && storedBytes() > log.writer.allowance()) {
            fitToDisk();
        }
    }

    private ChangeFormat format(@Nullable Cell before) {
        if (!mayBorrow || ledger != null) {
            return ChangeFormat.FIXED;
        }
        return before != null
                        && before.value().length() > 0
                        && before.position() >= borrowsFrom
                        && log.lends(before.position())
                ? ChangeFormat.BORROWING
                : ChangeFormat.COMPACT;
    }

    /** Drops all tombstones if they exceed the spare heap. */
    void limitTombstones() {
        if (tombstones.bytes() > spareBytes.getAsLong()) {
            tombstones.forgetThrough(newest, 0);
        }
    }

    /**
     * Returns whether writes must pause, because too many changes wait for the disk. Those of
     * deletions may wait as long as the heap has room, but must not push out the tombstones.
     */
    public boolean isCongested() {
        return log.writer.isBehind()
                && !(log.writer.isWithinCredit()
                        && spareBytes.getAsLong() > leastSpare + 2 * tombstones.bytes());
    }

    /**
     * Names the keys before the large revision that begins, or null when it ends. Its deletions can
     * leave their old values in that tree while they wait for the disk.
     */
    public void shareWith(@Nullable KeyTree before) {
        log.shareWith(before);
    }

    /** Returns the part of {@link #heapBytes} that is in such trees. */
    public long sharedBytes() {
        return log.sharedBytes();
    }

    /** Notes that the changes so far, from a revision on, came from a snapshot. */
    void loaded(long firstRevision) {
        firstChanged = firstRevision;
        untimedThrough = newest;
    }

    /** Sets the limit of the ledger, if there still is one. */
    public void setLimit(long bytes) {
        if (ledger != null) {
            ledger.setLimit(bytes);
        }
    }

    /** Drops the changes before a revision, as the leader has decided, and ends the ledger. */
    public void trim(long revision) {
        ledger = null;
        if (revision > oldest) {
            squeezeBefore(revision);
        }
    }

    /** Drops the changes before a revision, as a client has asked. */
    public void compact(long revision) {
        dropBefore(revision);
        compacted = revision;
        forbidResumingBefore(revision);
    }

    /** Drops the changes before a revision, and updates {@link #squeezedMs}. */
    private void squeezeBefore(long revision) {
        if (revision - 1 > untimedThrough && revision > oldestReadable()) {
            squeezedMs = log.timeOf(revision - 1, squeezedMs);
            squeezedLimit = limit();
        }
        dropBefore(revision);
    }

    private void dropBefore(long revision) {
        oldest = revision;
        firstChanged = Math.max(firstChanged, revision);
        if (ledger != null) {
            ledger.dropBefore(revision);
        }
    }

    /** Ends a revision, and drops the oldest ones until the ledger is within its limit. */
    public void endRevision() {
        if (ledger != null && ledger.exceedsLimit()) {
            squeezeBefore(ledger.oldestWithinLimit());
        }
        oldestReadable = Math.max(oldestReadable, Math.min(oldest, oldestNeeded()));
    }

    private long oldestNeeded() {
        return Math.min(retainedFrom, newest);
    }

    /** Keeps the changes from a revision on readable, if they still are and the disk has room. */
    public void retainFrom(long revision) {
        retainedFrom = revision;
    }

    /** Keeps the changes from a revision on for a view, until the result is run. */
    public Runnable hold(long revision) {
        held.merge(revision, 1, Integer::sum);
        views++;
        return () -> {
            views--;
            held.computeIfPresent(revision, (same, count) -> count == 1 ? null : count - 1);
        };
    }

    /** Returns the memory that one view may use to read ahead. */
    long readAheadBytes() {
        return Math.max(0, spareBytes.getAsLong() - tombstones.bytes()) / 4 / (views + 1);
    }

    /**
     * Keeps all changes for a snapshot that copies them, until the result is run. They stay even if
     * they exceed the allowance.
     */
    Runnable holdLedger() {
        Runnable release = hold(oldest);
        copiedFrom = oldest;
        return () -> {
            copiedFrom = Long.MAX_VALUE;
            release.run();
        };
    }

    /**
     * Frees the chunks and tombstones that no reader needs. Returns false if the quota ran out
     * first.
     */
    public boolean reclaim(Quota quota) {
        dropUnneeded();
        tombstones.forgetThrough(oldestReadable - 1, 0);
        if (!tombstones.sweep(quota)) {
            return false;
        }
        // Drop the older half early. At the limit, the recent tombstones would be dropped too.
        if (tombstones.bytes() > 0 && tombstones.bytes() > spareBytes.getAsLong() / 3 * 2) {
            long middle = (Math.max(tombstones.since(), oldestReadable) + oldestNeeded()) / 2;
            if (middle > tombstones.since() && middle < oldestNeeded()) {
                tombstones.forgetThrough(middle, tombstones.tree().size());
            }
            limitTombstones();
        }
        return true;
    }

    private void dropUnneeded() {
        long needed = held.isEmpty() ? oldestReadable : Math.min(oldestReadable, held.firstKey());
        if (needed != droppedFor
                && !log.chunks().isEmpty()
                && log.chunks().get(0).lastRevision < needed) {
            droppedFor = needed;
            drop(log.firstNeededBy(log.chunkOf(needed)));
        }
    }

    private void drop(int chunks) {
        long deletions = log.drop(chunks);
        tombstones.forgetThrough(log.missingThrough(), deletions);
    }

    /** Measures the disk, and tries a failed write again. Call this every second or so. */
    public void check() {
        if (!log.chunks().isEmpty() || log.writer.isFailing()) {
            droppedFor = -1;
            dropUnneeded();
            fitToDisk();
            log.writer.check();
        }
    }

    /**
     * Drops the oldest chunks until the rest fit the disk and the heap, even if a reader needs
     * them. Snapshots must contain the changes in a ledger, so those are dropped only if they can
     * neither be written nor held in the heap.
     */
    private void fitToDisk() {
        long undescribed = log.chunks().size() - log.space.maxChunks(spareBytes());
        int allowed = log.firstThatFits();
        int excess = (int) Math.min(
                Math.max(undescribed, allowed),
                log.chunkOf(ledger == null ? copiedFrom : Math.min(oldest, copiedFrom)));
        long heap = Math.max(log.space.bufferBytes(), spareBytes.getAsLong() / 2);
        if (log.writer.isFailing() && log.writer.unwrittenBytes() > heap) {
            excess = Math.max(excess, log.chunkAt(log.writer.written()) + 1);
        }
        if (excess > 0) {
            noteEviction(excess);
            drop(excess);
        }
    }

    /** Records that this many of the oldest chunks are about to be dropped for lack of room. */
    private void noteEviction(int chunks) {
        Chunk last = log.chunks().get(chunks - 1);
        squeezedMs = Math.max(squeezedMs, last.lastTimeMs);
        squeezedLimit = limit();
        if (evicted() == null) {
            evicted = last;
        }
    }

    /** Lets go of all changes, and runs {@code then} when another history may use the files. */
    public void close(Runnable then) {
        closed = true;
        ledger = null;
        tombstones.forgetThrough(newest, 0);
        log.close(then);
    }

    /** Returns the warning that a failed read has shortened the history. */
    static String shortened(IOException cause, long from) {
        return FileProblem.reason(cause) + "; this node's history now starts at revision " + from
                + ", and no key is affected";
    }
}
