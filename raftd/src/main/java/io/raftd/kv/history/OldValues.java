package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.capacity.work.Signal;
import io.raftd.kv.tree.Cell;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values that keys had at an old revision, for one reader. It finds them in the
 * history of changes, whose newest part is in the heap and the rest in files.
 *
 * <p>A read from the files is slow, so each one also fetches the values of the keys that the reader
 * will ask for next. The number of those keys doubles with each read, up to {@link #MAX_KEYS}.
 */
public final class OldValues {
    private static final int MAX_KEYS = 1024;
    private static final int MAX_VALUE_BYTES = 128 << 10;

    /**
     * How much work one search of the files may do before other readers get their turn. It is a
     * multiple of {@link Quota#KEY}, the cost of visiting one key.
     */
    private static final long READ_WORK = 2048L * Quota.KEY;

    private final History history;
    private final long revision;
    private final long base;
    private final Signal done = new Signal();
    private @Nullable ChainSearch search;
    private @Nullable Cell cell;
    private int lookahead = 8;
    private long heapBytes;
    private int fileReads;
    private boolean reading;
    private boolean failed;

    /**
     * Whether the reader serves a client's read. Otherwise it serves a Raft log entry that is being
     * applied, such as a transaction that reads at an old revision.
     */
    private boolean forClient;

    /**
     * Tells which keys the reader will ask for next, so that they can be fetched in the same read.
     */
    public interface Upcoming {
        /**
         * Looks at about {@code keys} of the reader's next keys. Each one that has changed since
         * the old revision is passed to {@code to}, with the position of its last change in the
         * history. The work of looking is charged to {@code quota}, the reader's budget of work.
         */
        void changed(int keys, ObjLongConsumer<byte[]> to, Quota quota);
    }

    /**
     * Creates a reader of the values at {@code revision}.
     *
     * @param base the store's revision just before it was last restored from a backup, or 0. A
     *     key's metadata ({@link Cell}) stores its create and mod revision relative to it: the real
     *     revision is {@code base} plus the stored one. {@code revision} is not relative.
     */
    public OldValues(History history, long revision, long base) {
        this.history = history;
        this.revision = revision;
        this.base = base;
    }

    /**
     * Marks this reader as serving a client. Its reads from the files then queue behind the reads
     * that are needed to apply a Raft log entry, because such an entry holds up all writes while it
     * waits.
     */
    public void yieldToEntries() {
        forClient = true;
    }

    /**
     * Keeps the history from dropping the changes that this reader needs, and returns the action
     * that releases them. It also marks the reader as serving a client.
     */
    public Runnable hold() {
        yieldToEntries();
        return history.hold(revision + 1);
    }

    /**
     * Returns whether the old values can no longer be found, because this node has dropped or
     * cannot read some of the changes after the revision.
     */
    public boolean isLost() {
        return failed || history.isClosed() || history.log.missingThrough() > revision;
    }

    public int fileReads() {
        return fileReads;
    }

    /**
     * Returns the heap that the last search holds. Returns 0 while all changes after the revision
     * are in the heap anyway, because the search then refers to values that are already counted,
     * and holds no copies.
     */
    public long heapBytes() {
        return heapBytes > 0 && history.isCold(revision + 1) ? heapBytes : 0;
    }

    /**
     * Searches for the old value of a key that has changed since the revision. {@code newest} is
     * the position (byte offset) of the key's last change in the history.
     *
     * <p>Returns true if {@link #cell} now has the answer. It returns false if the files must be
     * read first, or if it has used up {@code quota}, the amount of work that the caller may do in
     * its current run on the event loop. If the files must be read, it ends that run with
     * {@link Quota#await}. After false, call it again in the next run, unless {@link #isLost} is
     * true.
     */
    public boolean find(byte[] key, long newest, Upcoming upcoming, Quota quota) {
        if (reading || isLost()) {
            return pause(quota);
        }
        ChangeLog log = history.log;
        long start = log.positionOf(revision + 1);
        ChainSearch.Wanted wanted = search == null ? null : search.get(key);
        if (search == null || wanted == null) {
            long room = history.readAheadBytes() / 2;
            search = new ChainSearch(revision, base, start, Math.min(MAX_VALUE_BYTES, room));
            wanted = search.add(key, newest);
            if (!log.isRecent(start)) {
                upcoming.changed(
                        (int) Math.min(lookahead, room / ChainSearch.KEY_BYTES),
                        search::add,
                        quota);
                lookahead = Math.min(MAX_KEYS, 2 * lookahead);
            }
        }
        if (!wanted.loaded && log.isRecent(start)) {
            searchHeap(search, wanted, quota);
        } else if (!wanted.loaded) {
            searchFiles(search, wanted);
        }
        if (reading || failed) {
            return pause(quota);
        }
        cell = wanted.cell;
        return wanted.loaded;
    }

    /**
     * Returns the value and metadata that {@link #find} has found, or null if the key did not exist
     * at the revision.
     */
    public @Nullable Cell cell() {
        return cell;
    }

    private boolean pause(Quota quota) {
        if (reading) {
            quota.await(done);
        }
        return false;
    }

    private void searchHeap(ChainSearch running, ChainSearch.Wanted wanted, Quota quota) {
        try {
            running.run(wanted, history.log::recentAt, history.log::recentAt, quota);
            heapBytes = running.heapBytes();
        } catch (UnreadableChange e) {
            throw new IllegalStateException("the history in the heap is inconsistent", e);
        }
    }

    private void searchFiles(ChainSearch running, ChainSearch.Wanted wanted) {
        heapBytes = running.heapBytes();
        reading = true;
        fileReads++;
        history.log.reads.submit(
                !forClient,
                (sequential, scattered) -> {
                    running.run(wanted, sequential, scattered, new Quota(READ_WORK));
                    return running.heapBytes();
                },
                size -> {
                    reading = false;
                    failed = size.isEmpty();
                    heapBytes = size.orElse(0L);
                    done.fire();
                });
    }
}
