package io.raftd.kv.history;

import io.raftd.capacity.work.WorkBudget;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes a {@link History} keeps, and drops the others. All replicas agree on the
 * {@link #oldest} revision, because the outcome of a command can depend on it. Only commands move
 * it: a trim by the leader, or a <i>compaction</i> by a client. Until the first trim, the older
 * rules of the {@link Ledger} apply instead. A change is <i>evicted</i> if it is dropped by a trim
 * or for lack of space, and not at a client's request.
 *
 * <p>The changes that this node can read ({@link #oldestReadable}) may begin before the oldest
 * revision, because it always keeps the newest revision, and what its clients ask for with
 * {@link #retainFrom} and {@link #hold}. They begin after it if the files are damaged or exceed
 * their disk space. The other revisions obey these rules:
 *
 * <ul>
 *   <li>{@code compacted <= oldest <= firstChanged}, because a trim only raises {@code oldest}, and
 *       the history may begin with a revision that has no changes.
 *   <li>{@code compacted <= oldestResumable}, because a watch from before a compaction must fail.
 *   <li>{@code untimedThrough <= newest}, because a snapshot's changes are recorded first.
 *   <li>{@code copiedFrom <= oldest} while a snapshot copies the changes.
 * </ul>
 */
public final class HistoryRetention {
    private final ChangeLog log;
    private final Tombstones tombstones;
    private final LongSupplier spareBytes;

    /** How many open views {@link #hold} each revision. */
    private final TreeMap<Long, Integer> held = new TreeMap<>();

    private int views;
    private @Nullable Ledger ledger;
    private long oldest;

    /**
     * The first revision from {@link #oldest} on that has changes, or else the store's next one.
     */
    private long firstChanged;

    private long oldestReadable;
    private long retainedFrom = Long.MAX_VALUE;

    /** The first revision that a snapshot is copying, or Long.MAX_VALUE. */
    private long copiedFrom = Long.MAX_VALUE;

    /** The revision of the last recorded change. */
    private long newest;

    /** The last revision that was copied from a snapshot, which has no times for its changes. */
    private long untimedThrough;

    /** The revision for which {@link #dropUnneeded} last looked for chunks to drop, or -1. */
    private long droppedFor = -1;

    /** The time of the newest evicted change, and the {@link #limit} at its eviction. */
    private long evictedMs = Long.MIN_VALUE;

    private long limitAtEviction;
    private @Nullable Chunk evicted;

    /** The revision of the last {@link #compact}, or 0. A restart forgets it. */
    private long compacted;

    private long oldestResumable;

    /** The revision of the last {@link #noteEmpty}, or -1. A restart forgets it. */
    private long emptyRevision = -1;

    HistoryRetention(ChangeLog log, Tombstones tombstones, LongSupplier spareBytes) {
        this.log = log;
        this.tombstones = tombstones;
        this.spareBytes = spareBytes;
    }

    void resume(long storedOldest, long storedFirstChanged, long from, long revision) {
        oldest = storedOldest;
        firstChanged = storedFirstChanged;
        oldestReadable = from <= firstChanged ? oldest : from;
        newest = revision;
    }

    void clear(long newOldest, long revision) {
        ledger = ledger == null ? null : new Ledger(ledger.limit());
        oldest = newOldest;
        oldestReadable = newOldest;
        firstChanged = revision + 1;
        compacted = 0;
        oldestResumable = newOldest;
        evicted = null;
        evictedMs = Long.MIN_VALUE;
        tombstones.forgetThrough(newest, 0);
    }

    void close() {
        ledger = null;
        tombstones.forgetThrough(newest, 0);
    }

    /** Begins a change at a revision, and returns whether it is that revision's first. */
    boolean begin(long revision) {
        boolean first = revision != newest;
        newest = revision;
        return first;
    }

    /** Counts a change that the log has taken, and evicts older ones if it needs their space. */
    void added(RecordedChange change, boolean beginsChunk) {
        if (ledger != null) {
            ledger.add(change);
        }
        if (log.writer.isFailing() || beginsChunk && storedBytes() > log.writer.allowance()) {
            fitToDisk();
        }
    }

    private long storedBytes() {
        return log.end() - log.start();
    }

    long limit() {
        return ledger != null ? ledger.limit() : log.writer.allowance();
    }

    public long oldest() {
        return oldest;
    }

    long firstChanged() {
        return firstChanged;
    }

    /** Returns the revision from which this node can read every change. */
    public long oldestReadable() {
        return Math.max(oldestReadable, log.missingThrough() + 1);
    }

    public long compacted() {
        return compacted;
    }

    /**
     * Returns the lowest revision from which a watch of a single key may go on without the history,
     * if the key has not changed meanwhile. Older watches must fail after a compaction, because the
     * client expects that, and after {@link #clear}, because keys may have changed without a
     * record. The value is neither replicated nor stored.
     */
    public long oldestResumable() {
        return oldestResumable;
    }

    /** Raises {@link #oldestResumable} to at least {@code revision}. */
    public void forbidResumingBefore(long revision) {
        oldestResumable = Math.max(oldestResumable, revision);
    }

    /**
     * Notes that a revision has changed no key, so that a watch from it misses nothing if the
     * history begins only after it. Only the latest such revision is remembered.
     */
    public void noteEmpty(long revision) {
        emptyRevision = revision;
    }

    /** Returns where a watch from {@code revision} should start. See {@link #noteEmpty}. */
    public long skipEmpty(long revision) {
        return revision == emptyRevision ? revision + 1 : revision;
    }

    /** Returns about when the oldest kept and readable change was made, or else {@code nowMs}. */
    public long oldestMs(long nowMs) {
        return log.timeOf(Math.max(oldest, oldestReadable()), nowMs);
    }

    /**
     * Returns the time of the newest evicted change. Returns Long.MIN_VALUE if there is none, or if
     * the {@link #limit} has doubled since, because the history can then grow again.
     */
    long evictedMs() {
        return limit() / 2 >= limitAtEviction ? Long.MIN_VALUE : evictedMs;
    }

    /**
     * Returns a chunk that this node has evicted although the cluster still keeps it, or null. It
     * stays the same until a trim passes it. See {@link HistoryPolicy}.
     */
    @Nullable
    Chunk evicted() {
        return evicted != null && evicted.lastRevision > oldest ? evicted : null;
    }

    /** Applies the leader's command to drop the changes before a revision. It ends the ledger. */
    public void trim(long revision) {
        ledger = null;
        if (revision > oldest) {
            evictBefore(revision);
        }
    }

    /** Drops the changes before a revision, as a client has asked. */
    public void compact(long revision) {
        dropBefore(revision);
        compacted = revision;
        forbidResumingBefore(revision);
    }

    private void evictBefore(long revision) {
        if (revision - 1 > untimedThrough && revision > oldestReadable()) {
            evictedMs = log.timeOf(revision - 1, evictedMs);
            limitAtEviction = limit();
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

    /** Call this after the last change of a revision. It lets go of what nobody asks for. */
    public void endRevision() {
        if (ledger != null && ledger.exceedsLimit()) {
            evictBefore(ledger.oldestWithinLimit());
        }
        oldestReadable = Math.max(oldestReadable, Math.min(oldest, oldestNeeded()));
    }

    private long oldestNeeded() {
        return Math.min(retainedFrom, newest);
    }

    /**
     * Keeps the changes from a revision on for slow watchers, even after the cluster has dropped
     * them, as long as the disk has space. The call replaces the previous one.
     */
    public void retainFrom(long revision) {
        retainedFrom = revision;
    }

    /** Like {@link #retainFrom}, but for a view. Returns the action that releases the changes. */
    public Runnable hold(long revision) {
        held.merge(revision, 1, Integer::sum);
        views++;
        return () -> {
            views--;
            held.computeIfPresent(revision, (_, count) -> count == 1 ? null : count - 1);
        };
    }

    /**
     * Returns the heap that one view may use to read ahead. The views share a quarter of the spare
     * heap that the tombstones leave.
     */
    long readAheadBytes() {
        return Math.max(0, spareBytes.getAsLong() - tombstones.bytes()) / 4 / (views + 1);
    }

    /**
     * Frees the chunks and tombstones that no reader needs, and more tombstones if the heap is
     * short. Returns false if the budget has run out first.
     */
    public boolean reclaim(WorkBudget budget) {
        dropUnneeded();
        tombstones.forgetThrough(oldestReadable - 1, 0);
        if (!tombstones.sweep(budget)) {
            return false;
        }
        // Once the tombstones take two thirds of the spare heap, forget those from the older half
        // of the revisions. Otherwise they would grow until they fill the spare heap, and then all
        // of them would be dropped at once.
        if (tombstones.bytes() > 0 && tombstones.bytes() > spareBytes.getAsLong() / 3 * 2) {
            long middle = (Math.max(tombstones.since(), oldestReadable) + oldestNeeded()) / 2;
            if (middle > tombstones.since() && middle < oldestNeeded()) {
                tombstones.forgetThrough(middle, tombstones.tree().size());
            }
            limitTombstones();
        }
        return true;
    }

    /** Drops all tombstones if they exceed the spare heap. */
    void limitTombstones() {
        if (tombstones.bytes() > spareBytes.getAsLong()) {
            tombstones.forgetThrough(newest, 0);
        }
    }

    private void dropUnneeded() {
        long needed = held.isEmpty() ? oldestReadable : Math.min(oldestReadable, held.firstKey());
        if (needed != droppedFor
                && !log.chunks().isEmpty()
                && log.chunks().getFirst().lastRevision < needed) {
            droppedFor = needed;
            drop(log.firstNeededBy(log.chunkOf(needed)));
        }
    }

    private void drop(int chunks) {
        long deletions = log.drop(chunks);
        tombstones.forgetThrough(log.missingThrough(), deletions);
    }

    /**
     * Drops the changes that are no longer needed or do not fit on the disk, measures the disk
     * space again, and retries a failed write. Call this about once a second.
     */
    public void check() {
        if (!log.chunks().isEmpty() || log.writer.isFailing()) {
            droppedFor = -1;
            dropUnneeded();
            fitToDisk();
            log.writer.check();
        }
    }

    /**
     * Evicts the oldest chunks until the rest fit into the disk space and the heap, even if a
     * reader needs them. The changes that a snapshot must contain are evicted only if writes are
     * failing and the unwritten changes no longer fit into the heap.
     */
    private void fitToDisk() {
        long undescribed = log.chunks().size() - log.space.maxChunks(spareBytes.getAsLong());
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

    private void noteEviction(int chunks) {
        Chunk last = log.chunks().get(chunks - 1);
        evictedMs = Math.max(evictedMs, last.lastTimeMs);
        limitAtEviction = limit();
        if (evicted() == null) {
            evicted = last;
        }
    }

    // The rest serves only the time before the first trim.

    void startLedger(long limit) {
        ledger = new Ledger(limit);
    }

    public boolean hasLedger() {
        return ledger != null;
    }

    @Nullable
    Ledger ledger() {
        return ledger;
    }

    /** Sets the ledger's size limit. It has no effect once a {@link #trim} has ended the ledger. */
    public void setLimit(long bytes) {
        if (ledger != null) {
            ledger.setLimit(bytes);
        }
    }

    /**
     * Like {@link #hold}, but for a snapshot that copies the ledger's changes. They stay even if
     * they exceed the history's disk space, because the snapshot would fail without them.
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
     * Notes that all changes recorded so far were copied from a snapshot, and that they begin at
     * {@code firstRevision}.
     */
    void loaded(long firstRevision) {
        firstChanged = firstRevision;
        untimedThrough = newest;
    }
}
