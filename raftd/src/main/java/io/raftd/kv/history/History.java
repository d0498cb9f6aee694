package io.raftd.kv.history;

import io.raftd.files.FileProblem;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.KeyTree;
import io.raftd.kv.tree.StateHash;
import io.raftd.node.port.Worker;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes to the store's keys, and tells the store when it must wait for the disk. Its
 * {@link HistoryRetention} decides how long they stay. The {@linkplain io.raftd.kv.history package}
 * explains the terms.
 */
public final class History {
    /** The lowest feature level at which a change may have a back-reference. */
    public static final int BACK_REFERENCE_LEVEL = 5;

    /** The seed of the hash in {@link #hash}. It is the word "trimmed" in ASCII. */
    private static final long TRIMMED_TAG = 0x7472696d6d6564L;

    final ChangeLog log;
    private final Tombstones tombstones;
    private final HistoryRetention retention;

    private LongSupplier spareBytes = () -> Long.MAX_VALUE;
    private long leastSpare;
    private boolean started;
    private boolean closed;
    private boolean mayReferBack;

    /** The lowest position that a new change may refer to, which is never a cleared one. */
    private long referableFrom;

    /** How many changes of the newest revision came before the last recorded one. */
    private int index;

    private long added;

    /** Creates a history that is empty and inactive until {@link #start} is called. */
    public History(HistorySpace space) {
        this(new ChangeLog(space), new Tombstones());
    }

    History(ChangeLog log, Tombstones tombstones) {
        this.log = log;
        this.tombstones = tombstones;
        retention = new HistoryRetention(log, tombstones, this::spareBytes);
    }

    public HistoryRetention retention() {
        return retention;
    }

    /**
     * Sets the worker threads that write and read the files. Until then, the calling thread does
     * that work.
     */
    public void runOn(Worker writes, Worker reads) {
        log.writer.runOn(writes);
        log.reads.runOn(reads);
    }

    /** Sets the spare heap, which limits the tombstones and the changes that wait to be written. */
    public void limitHeap(LongSupplier spare) {
        spareBytes = spare;
    }

    /** Reserves some of the spare heap, so that the backlog of a large deletion cannot take it. */
    public void leaveSpare(long bytes) {
        leastSpare = bytes;
    }

    /**
     * Starts an empty history that begins at revision {@code newOldest}, for a store that is at
     * {@code revision}. The history gets a ledger with a limit of {@code limit} bytes.
     */
    public void start(long limit, long newOldest, long revision) {
        started = true;
        retention.startLedger(limit);
        clear(newOldest, revision);
    }

    /**
     * Activates a history that was recovered from the files for a snapshot at {@code revision}.
     * Only a trimmed history is recovered in that way, so it gets no ledger.
     *
     * @param from the revision from which the files have every change
     */
    void resume(long storedOldest, long storedFirstChanged, long from, long revision) {
        started = true;
        retention.resume(storedOldest, storedFirstChanged, from, revision);
        referableFrom = log.positionOf(storedFirstChanged);
    }

    /**
     * Empties the history when its changes no longer lead to the store's content, for example after
     * a restore. It begins again at {@code newOldest}, for a store that is at {@code revision}.
     * Open views can still read the changes that they hold.
     */
    public void clear(long newOldest, long revision) {
        retention.clear(newOldest, revision);
        referableFrom = log.end();
        log.seal();
    }

    public long spareBytes() {
        return spareBytes.getAsLong();
    }

    /** Returns whether reading the changes from a revision on needs the files. */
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
        return started ? retention.limit() : 0;
    }

    public Tombstones tombstones() {
        return tombstones;
    }

    /** Returns the position in the files at which the next change will be recorded. */
    public long end() {
        return log.end();
    }

    /** Returns the size in bytes of the changes from the oldest revision on. */
    public long bytes() {
        Ledger ledger = retention.ledger();
        return ledger == null
                ? bytesFrom(retention.oldest())
                : ledger.bytesFrom(retention.oldest());
    }

    /** Returns how many bytes the changes at and after a revision take in the files. */
    public long bytesFrom(long revision) {
        return log.end() - log.positionOf(revision);
    }

    /** Returns how many changes this object has recorded. */
    public long added() {
        return added;
    }

    /** Returns the heap that the history takes besides its tombstones and its fixed buffers. */
    public long heapBytes() {
        Ledger ledger = retention.ledger();
        return log.heapBytes() + (ledger == null ? 0 : ledger.heapBytes());
    }

    public long digest() {
        Ledger ledger = retention.ledger();
        long oldest = retention.oldest();
        return ledger == null ? hash(oldest, retention.firstChanged()) : ledger.digest(oldest);
    }

    /**
     * Returns what a history without a ledger adds to the store's digest. The changes are left out,
     * because the replicas may have different ones in their files.
     */
    public static long hash(long oldest, long firstChanged) {
        return new StateHash(TRIMMED_TAG).add(oldest).add(firstChanged).end();
    }

    /** Records a change at position {@link #end}. A cell is null if the key does not exist. */
    public void add(
            byte[] key,
            long revision,
            long logIndex,
            long timeMs,
            @Nullable Cell before,
            @Nullable Cell after) {
        long position = log.end();
        long previous = before == null ? tombstones.take(key) : before.position();
        index = retention.begin(revision) ? 0 : index + 1;
        added++;
        if (after == null) {
            tombstones.add(key, before, revision, position);
            retention.limitTombstones();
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
        retention.added(change, log.add(change));
    }

    private ChangeFormat format(@Nullable Cell before) {
        if (!mayReferBack || retention.hasLedger()) {
            return ChangeFormat.FIXED;
        }
        return before != null
                        && before.value().length() > 0
                        && before.position() >= referableFrom
                        && log.isReferable(before.position())
                ? ChangeFormat.BACK_REFERENCE
                : ChangeFormat.COMPACT;
    }

    /**
     * Returns whether the store must pause, because too many changes wait to be written. A backlog
     * of deletions needs no pause while the spare heap exceeds the reserve by twice the tombstones.
     */
    public boolean isCongested() {
        return log.writer.isBehind()
                && !(log.writer.isWithinCredit()
                        && spareBytes.getAsLong() > leastSpare + 2 * tombstones.bytes());
    }

    /**
     * Lets {@link Deletions} point into the store's tree. Call this with the tree before a large
     * revision, and with null after it.
     */
    public void shareWith(@Nullable KeyTree before) {
        log.shareWith(before);
    }

    /** Returns how many bytes of those trees the unwritten deletions keep alive. */
    public long sharedBytes() {
        return log.sharedBytes();
    }

    /**
     * Releases all changes, and runs {@code then} once no write is in progress, so that another
     * history may take over the files.
     */
    public void close(Runnable then) {
        closed = true;
        retention.close();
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

    /** Sets the feature level as of the last applied entry, which decides the changes' format. */
    public void allow(int featureLevel) {
        mayReferBack = featureLevel >= BACK_REFERENCE_LEVEL;
    }

    /** Returns whether the cluster has reached {@link #BACK_REFERENCE_LEVEL}. */
    public boolean mayReferBack() {
        return mayReferBack;
    }
}
