package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.capacity.work.Signal;
import io.raftd.kv.tree.Cell;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values that keys had at one past revision, called "the revision" below. An instance
 * serves one <i>reader</i>, such as a client's scan of a range of keys at that revision. It finds
 * the values in the <i>history</i>, the record of recent changes to keys, whose newest part is in
 * the heap and the rest in files.
 *
 * <p>A read from the files is slow, so each read also fetches the values of the keys that the
 * reader will ask for next. The number of those extra keys doubles with each search, up to
 * {@link #MAX_KEYS}.
 */
public final class OldValues {
    private static final int MAX_KEYS = 1024;
    private static final int MAX_VALUE_BYTES = 128 << 10;

    /**
     * How much work one read from the files may do before other readers get their turn. It is the
     * work of visiting 2048 keys.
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
     * Whether the reader is a client's read request. If false, the reader is a Raft log entry that
     * is being applied, such as a transaction that reads at an old revision.
     */
    private boolean forClient;

    /**
     * Tells which keys the reader will ask for next, so that their old values can be fetched in the
     * same read from the files.
     */
    public interface Upcoming {
        /**
         * Reports those of the reader's next keys that have changed since the revision. The other
         * keys need no search, because their current value is the answer.
         *
         * @param keys roughly how many keys to look at. The method may look at more if the keys are
         *     unchanged, and at fewer if they are long.
         * @param to receives each changed key, and the position (byte offset) of that key's last
         *     change in the history
         * @param quota the reader's budget of work, from which the work of looking ahead is
         *     deducted
         */
        void changed(int keys, ObjLongConsumer<byte[]> to, Quota quota);
    }

    /**
     * Creates an instance that looks up values at {@code revision}.
     *
     * @param base the key-value store's revision just before it was last restored from a backup, or
     *     0. The create and mod revision in a key's metadata ({@link Cell}) are relative: the real
     *     revision is {@code base} plus the stored one. {@code revision} is not relative.
     */
    public OldValues(History history, long revision, long base) {
        this.history = history;
        this.revision = revision;
        this.base = base;
    }

    /**
     * Gives this reader's reads from the files a low priority, because it serves a client's read
     * request. Reads that are needed to apply a Raft log entry then go first, because all later
     * writes must wait for that entry.
     */
    public void yieldToEntries() {
        forClient = true;
    }

    /**
     * Asks the history to keep the changes that this reader needs, and returns the action that
     * releases them. Only readers that serve a client call this, so it also calls
     * {@link #yieldToEntries}.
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
     * Returns how many bytes of heap the keys and values of the latest search take. Returns 0 while
     * the history has all changes after the revision in the heap. The search then holds no copies,
     * but only refers to values that count towards the history's own heap.
     */
    public long heapBytes() {
        return heapBytes > 0 && history.isCold(revision + 1) ? heapBytes : 0;
    }

    /**
     * Searches for the old value of a key that has changed since the revision. {@code newest} is
     * the position (byte offset) of the key's last change in the history.
     *
     * <p>Returns true if {@link #cell} now has the answer. After false, the caller should give up
     * if {@link #isLost} is true, and otherwise call this method again in its next run on the event
     * loop. Either the search has used up {@code quota}, the amount of work that the caller may do
     * in its current run, or the files must be read first. In the second case, this method calls
     * {@link Quota#await}, so that the next run begins when the read is done.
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
