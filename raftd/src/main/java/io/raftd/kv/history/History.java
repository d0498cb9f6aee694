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
 * Records the changes (puts and deletions) to the keys of the key-value <i>store</i>, so that
 * clients can watch or read keys from a past revision. It also decides when to drop those changes.
 * All replicas agree on the {@link #oldest} revision of the history, because the outcome of a
 * command can depend on it.
 *
 * <p>Only commands move the oldest revision: a <i>trim</i> by the leader, or a <i>compaction</i> by
 * a client. Snapshots leave the changes in each node's own files. Until its first trim, which a
 * leader makes before any client's write, a history obeys the older rules of its {@link Ledger}
 * instead. The methods that serve only that time come last.
 *
 * <p>The changes that this node can read ({@link #oldestReadable}) may begin before or after the
 * agreed oldest revision. They may begin before it, because the node always keeps the newest
 * revision, and whatever its own clients ask for with {@link #retainFrom} and {@link #hold}. They
 * begin after it if the node's files are damaged or exceed their share of the disk.
 *
 * <p>The {@linkplain io.raftd.kv.history package} explains positions, chunks, tombstones and
 * borrowing. A <i>view</i> is a reader of the store at one fixed revision. The <i>spare heap</i> is
 * the part of the store's memory that its current data leaves unused.
 *
 * <p>The fields that hold revisions obey these rules:
 *
 * <ul>
 *   <li>{@code compacted <= oldest <= firstChanged}, because a compaction sets {@code oldest} and a
 *       later trim only raises it, and because the history may begin with a revision that has no
 *       changes.
 *   <li>{@code compacted <= oldestResumable}, because a watch from before a compaction must be told
 *       that its changes are gone.
 *   <li>{@code untimedThrough <= newest}, because the changes that were copied from a snapshot are
 *       recorded before all others.
 *   <li>{@code copiedFrom <= oldest} while a snapshot copies the changes.
 *   <li>{@code oldestReadable} can be on either side of {@code oldest}. At the end of each
 *       revision, it rises to the least of {@code oldest}, {@code retainedFrom} and {@code newest}.
 * </ul>
 */
public final class History {
    /** The lowest feature level at which a change may borrow its old value. */
    public static final int BORROWING_LEVEL = 5;

    /** The seed of the hash in {@link #hash}. It is the word "trimmed" in ASCII. */
    private static final long TRIMMED_TAG = 0x7472696d6d6564L;

    final ChangeLog log;
    private final Tombstones tombstones;

    /**
     * For each revision passed to {@link #hold}, how many open views need the changes from that
     * revision on.
     */
    private final TreeMap<Long, Integer> held = new TreeMap<>();

    private LongSupplier spareBytes = () -> Long.MAX_VALUE;
    private long leastSpare;
    private @Nullable Ledger ledger;
    private boolean started;
    private boolean closed;
    private boolean mayBorrow;

    /**
     * The lowest position from which a new change may borrow. {@link #clear} raises this position
     * to the end of the history, so that no new change depends on a cleared one.
     */
    private long borrowsFrom;

    /**
     * The oldest revision that readers needed when {@link #dropUnneeded} last looked for chunks to
     * drop. That method does not look again until the oldest needed revision changes, or
     * {@link #check} resets this field to -1.
     */
    private long droppedFor = -1;

    private long oldest;

    /**
     * The first revision at or after {@link #oldest} that has changes. In an empty history, it is
     * the store's next revision.
     */
    private long firstChanged;

    private long oldestReadable;
    private long retainedFrom = Long.MAX_VALUE;

    /**
     * While a snapshot is copying the changes, the first revision that it needs. Otherwise it is
     * Long.MAX_VALUE.
     */
    private long copiedFrom = Long.MAX_VALUE;

    /** The revision of the last recorded change. */
    private long newest;

    /** How many changes of revision {@link #newest} came before the last recorded one. */
    private int index;

    private long added;
    private int views;

    /**
     * The last revision whose changes were copied from a snapshot. A snapshot does not record when
     * changes were made, so their times cannot be trusted.
     */
    private long untimedThrough;

    /**
     * The time of the newest change that was <i>squeezed</i> out of the history, which means that a
     * trim or a lack of disk space or heap dropped it. Changes that a client's compaction has
     * dropped do not count.
     */
    private long squeezedMs = Long.MIN_VALUE;

    /** What {@link #limit} returned when {@link #squeezedMs} was last updated. */
    private long squeezedLimit;

    /**
     * A chunk that this node has dropped for lack of disk space or heap, or null. Other nodes may
     * still have its changes. The field keeps the same chunk until the {@link #oldest} revision
     * reaches the chunk's last revision. See {@link #evicted()} for its use.
     */
    private @Nullable Chunk evicted;

    /**
     * The revision that was passed to the last {@link #compact}, or 0. Snapshots do not record it,
     * so a restart forgets it.
     */
    private long compacted;

    private long oldestResumable;

    /**
     * The revision that was last passed to {@link #noteEmpty}, or -1. Snapshots do not record it,
     * so a restart forgets it.
     */
    private long emptyRevision = -1;

    /** Creates a history that is empty and inactive until {@link #start} is called. */
    public History(HistorySpace space) {
        this(new ChangeLog(space), new Tombstones());
    }

    History(ChangeLog log, Tombstones tombstones) {
        this.log = log;
        this.tombstones = tombstones;
    }

    /**
     * Sets the worker threads that write and read the files. Until then, the calling thread does
     * that work.
     */
    public void runOn(Worker writes, Worker reads) {
        log.writer.runOn(writes);
        log.reads.runOn(reads);
    }

    /**
     * Sets a function that returns the current size of the spare heap in bytes. The history limits
     * its tombstones, and the changes that wait to be written, according to that size.
     */
    public void limitHeap(LongSupplier spare) {
        spareBytes = spare;
    }

    /**
     * Reserves {@code bytes} of the spare heap for other uses than the history. The changes of a
     * large deletion may pile up in the heap while they wait to be written. Before they eat into
     * this reserve, {@link #isCongested} tells the store to pause its writes.
     */
    public void leaveSpare(long bytes) {
        leastSpare = bytes;
    }

    /**
     * Starts an empty history that begins at revision {@code newOldest}, for a store that is at
     * {@code revision}. The history gets a ledger with a limit of {@code limit} bytes.
     */
    public void start(long limit, long newOldest, long revision) {
        started = true;
        ledger = new Ledger(limit);
        clear(newOldest, revision);
    }

    /**
     * Activates a history whose changes were recovered from this node's files while a snapshot was
     * loaded. Only a trimmed history is recovered in that way, so it gets no ledger.
     *
     * @param storedOldest the value of {@link #oldest} that the snapshot has recorded
     * @param storedFirstChanged the value of {@link #firstChanged} that the snapshot has recorded
     * @param from the revision from which the files have every change
     * @param revision the store's revision in the snapshot
     */
    void resume(long storedOldest, long storedFirstChanged, long from, long revision) {
        started = true;
        oldest = storedOldest;
        firstChanged = storedFirstChanged;
        oldestReadable = from <= firstChanged ? oldest : from;
        newest = revision;
        borrowsFrom = log.positionOf(firstChanged);
    }

    /**
     * Empties the history, and lets it begin again at revision {@code newOldest}. That is needed
     * when the recorded changes no longer lead to the store's content, for example after a restore
     * from a backup. {@code revision} is the store's current revision. Open views can still read
     * the changes that they {@link #hold}.
     */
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

    /**
     * Returns whether any change at or after a revision is no longer in the heap, so that a reader
     * would need the files.
     */
    public boolean isCold(long revision) {
        return bytesFrom(revision) > 0 && !log.isRecent(log.positionOf(revision));
    }

    public boolean isStarted() {
        return started;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns the disk space that this node has for the history, in bytes, once it has started. */
    public long limit() {
        return ledger != null ? ledger.limit() : started ? log.writer.allowance() : 0;
    }

    public long oldest() {
        return oldest;
    }

    long firstChanged() {
        return firstChanged;
    }

    /**
     * Returns the oldest revision such that this node can read all of its changes and all later
     * changes.
     */
    public long oldestReadable() {
        return Math.max(oldestReadable, log.missingThrough() + 1);
    }

    public long compacted() {
        return compacted;
    }

    /**
     * Returns the lowest revision from which a watch of a single key may continue without the
     * history. Normally a watch fails if this node no longer has all changes since the watch's
     * revision. But a watch of a single key can continue if the key's metadata shows that the key
     * has not changed meanwhile.
     *
     * <p>Two events raise this revision, because older watches must fail after them in any case.
     * One is a compaction, since a client that compacts expects those watches to fail. The other is
     * a call of {@link #clear}, for example after a restore from a backup has replaced all keys
     * without recording any changes. The value is not replicated, and snapshots do not record it.
     */
    public long oldestResumable() {
        return oldestResumable;
    }

    /**
     * Raises {@link #oldestResumable} to at least {@code revision}. A watch from an earlier
     * revision then fails if this node lacks any of the changes since then, even if the watched key
     * has not changed.
     */
    public void forbidResumingBefore(long revision) {
        oldestResumable = Math.max(oldestResumable, revision);
    }

    /**
     * Records that the store's revision has advanced to {@code revision} without a change to any
     * key. A watch from that revision can then start at the next revision without missing anything,
     * which helps if the history begins only there. Only the revision of the latest call is
     * remembered, and {@link #skipEmpty} uses it.
     */
    public void noteEmpty(long revision) {
        emptyRevision = revision;
    }

    /**
     * Returns the revision at which a watch from {@code revision} should start. That is
     * {@code revision + 1} if the latest call of {@link #noteEmpty} has said that {@code revision}
     * has no changes, and otherwise {@code revision} itself.
     */
    public long skipEmpty(long revision) {
        return revision == emptyRevision ? revision + 1 : revision;
    }

    public Tombstones tombstones() {
        return tombstones;
    }

    /** Returns the position in the files at which the next change will be recorded. */
    public long end() {
        return log.end();
    }

    /** Returns the size in bytes of the changes from the {@link #oldest} revision on. */
    public long bytes() {
        return ledger == null ? bytesFrom(oldest) : ledger.bytesFrom(oldest);
    }

    /** Returns how many bytes the changes at and after a revision take in the files. */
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

    /**
     * Returns how many bytes of heap the history takes. That does not include the tombstones, nor
     * the two buffers of fixed size that hold the newest changes and the changes read back from the
     * files.
     */
    public long heapBytes() {
        return log.heapBytes() + (ledger == null ? 0 : ledger.heapBytes());
    }

    /**
     * Returns the approximate time of the oldest change that this node can read, among those from
     * the {@link #oldest} revision on. Returns {@code nowMs} if there is no such change.
     */
    public long oldestMs(long nowMs) {
        return log.timeOf(Math.max(oldest, oldestReadable()), nowMs);
    }

    /**
     * Returns the time of the newest change that was dropped by a trim, or for lack of disk space
     * or heap. If that time is recent, the history covers too little time for its readers.
     *
     * <p>Returns Long.MIN_VALUE if no change was dropped for those reasons. It also returns
     * Long.MIN_VALUE if the {@link #limit} has at least doubled since the last such drop, because
     * the history then has space to grow again.
     */
    long squeezedMs() {
        return limit() / 2 >= squeezedLimit ? Long.MIN_VALUE : squeezedMs;
    }

    /**
     * Returns a chunk that this node has dropped for lack of space although it has revisions after
     * the cluster's {@link #oldest} one. Returns null if there is none. If this node leads, it
     * proposes a trim up to that chunk once the chunk is older than the time for which changes
     * should be kept. The other nodes then drop those changes too.
     */
    @Nullable
    Chunk evicted() {
        return evicted != null && evicted.lastRevision > oldest ? evicted : null;
    }

    public long digest() {
        return ledger == null ? hash(oldest, firstChanged) : ledger.digest(oldest);
    }

    /**
     * Returns what a history without a ledger adds to the store's digest, the hash by which
     * replicas compare their states. The result depends only on the history's {@link #oldest} and
     * {@link #firstChanged} revision, because the replicas may have different changes in their
     * files.
     */
    public static long hash(long oldest, long firstChanged) {
        return new StateHash(TRIMMED_TAG).add(oldest).add(firstChanged).end();
    }

    /**
     * Records a change of a key at position {@link #end}. {@code before} and {@code after} are the
     * key's value and metadata before and after the change. {@code before} is null if the change
     * creates the key, and {@code after} is null if it deletes the key.
     */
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
     * Returns whether the store must pause applying writes, because too many changes are waiting in
     * the heap to be written to the files. A backlog that comes only from deleting keys needs no
     * pause while there is enough spare heap: more than twice the size of the tombstones, plus what
     * {@link #leaveSpare} has reserved.
     */
    public boolean isCongested() {
        return log.writer.isBehind()
                && !(log.writer.isWithinCredit()
                        && spareBytes.getAsLong() > leastSpare + 2 * tombstones.bytes());
    }

    /**
     * Lends the history the store's copy-on-write tree of all keys, so that a large deletion needs
     * less heap. Changes that delete keys and must wait for the disk can then point to the deleted
     * values in that tree, instead of keeping copies.
     *
     * <p>Call this before a large revision is applied, with the tree as it is then. Call it again
     * with null when the revision is complete.
     */
    public void shareWith(@Nullable KeyTree before) {
        log.shareWith(before);
    }

    /**
     * Returns how many bytes the history keeps alive in the trees that were passed to
     * {@link #shareWith}, because unwritten deletions point to values in their pages (nodes).
     */
    public long sharedBytes() {
        return log.sharedBytes();
    }

    /**
     * Applies the leader's command to drop the changes before a revision. It also discards the
     * ledger, so that from now on only commands move the oldest revision.
     */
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

    /**
     * Drops the changes before a revision because of a trim or a size limit, and records the time
     * of the newest dropped change in {@link #squeezedMs}.
     */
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

    /**
     * Completes a revision, and must be called after its last change. It raises
     * {@link #oldestReadable} past the revisions that neither the cluster nor {@link #retainFrom}
     * asks this node to keep.
     */
    public void endRevision() {
        if (ledger != null && ledger.exceedsLimit()) {
            squeezeBefore(ledger.oldestWithinLimit());
        }
        oldestReadable = Math.max(oldestReadable, Math.min(oldest, oldestNeeded()));
    }

    private long oldestNeeded() {
        return Math.min(retainedFrom, newest);
    }

    /**
     * Asks this node to keep the changes of {@code revision} and all later ones for its own
     * clients, such as slow watchers, even after the cluster has dropped them. The call replaces
     * the previous request. It does not bring back changes that are gone, and the changes are still
     * dropped if the disk has no space for them.
     */
    public void retainFrom(long revision) {
        retainedFrom = revision;
    }

    /**
     * Keeps the changes of {@code revision} and all later ones for a view, even after the cluster
     * has dropped them. Returns the action that releases them. The changes are still dropped if the
     * disk has no space for them.
     */
    public Runnable hold(long revision) {
        held.merge(revision, 1, Integer::sum);
        views++;
        return () -> {
            views--;
            held.computeIfPresent(revision, (same, count) -> count == 1 ? null : count - 1);
        };
    }

    /**
     * Returns how many bytes of heap one view may use to read ahead, that is, to fetch the old
     * values of keys that it has not reached yet. All views together get at most a quarter of the
     * spare heap that remains after the tombstones, in equal parts.
     */
    long readAheadBytes() {
        return Math.max(0, spareBytes.getAsLong() - tombstones.bytes()) / 4 / (views + 1);
    }

    /**
     * Frees the chunks and tombstones that no reader needs. If the heap is short, it also forgets
     * tombstones that readers could still use. Returns true when it is done. Returns false if it
     * has used up {@code quota}, the amount of work that it may do in this call, and so must be
     * called again.
     */
    public boolean reclaim(Quota quota) {
        dropUnneeded();
        tombstones.forgetThrough(oldestReadable - 1, 0);
        if (!tombstones.sweep(quota)) {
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
     * Drops the oldest chunks until the rest fit into the history's disk space and heap, even if a
     * reader needs them. It spares the changes that a snapshot must contain: those that the ledger
     * lists, and those that a snapshot is copying right now. Such changes are dropped only if
     * writes to the files are failing and the unwritten changes no longer fit into the heap.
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

    /**
     * Records that the oldest {@code chunks} chunks are about to be dropped for lack of space. It
     * updates {@link #squeezedMs} and, unless an earlier chunk is still waiting for a trim,
     * {@link #evicted}.
     */
    private void noteEviction(int chunks) {
        Chunk last = log.chunks().get(chunks - 1);
        squeezedMs = Math.max(squeezedMs, last.lastTimeMs);
        squeezedLimit = limit();
        if (evicted() == null) {
            evicted = last;
        }
    }

    /**
     * Releases all changes, and runs {@code then} once no write is in progress, so that another
     * history may take over the files.
     */
    public void close(Runnable then) {
        closed = true;
        ledger = null;
        tombstones.forgetThrough(newest, 0);
        log.close(then);
    }

    /**
     * Returns the text of the warning that a failed read has shortened this node's history, which
     * now starts at revision {@code from}.
     */
    static String shortened(IOException cause, long from) {
        return FileProblem.reason(cause) + "; this node's history now starts at revision " + from
                + ", and no key is affected";
    }

    // The rest serves only the time before the first trim.

    /** Sets the feature level as of the last applied entry, which decides the changes' format. */
    public void allow(int featureLevel) {
        mayBorrow = featureLevel >= BORROWING_LEVEL;
    }

    /** Returns whether the cluster has reached {@link #BORROWING_LEVEL}. */
    public boolean mayBorrow() {
        return mayBorrow;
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
     * Keeps all changes that the ledger lists while a snapshot copies them, and returns the action
     * that releases them. Unlike with {@link #hold}, they stay even if they exceed the history's
     * share of the disk, because the snapshot would fail without them.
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
