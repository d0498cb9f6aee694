package io.raftd.kv.history;

import io.raftd.capacity.work.Wakeup;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.tree.Cell;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values that keys had at one past revision, for one reader, such as a client's scan.
 *
 * <p>A read from the files is slow, so each read also fetches the values of the keys that the
 * reader will ask for next. Their number doubles with each search, up to {@link #MAX_KEYS}.
 */
public final class OldValues {
    private static final int MAX_KEYS = 1024;
    private static final int MAX_VALUE_BYTES = 128 << 10;

    /**
     * How much work one read from the files may do before other readers get their turn. It is the
     * work of visiting 2048 keys.
     */
    private static final long READ_WORK = 2048L * WorkBudget.KEY;

    private final History history;
    private final long revision;
    private final long base;
    private final Wakeup done = new Wakeup();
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
         * Reports those of the reader's next keys that have changed since the revision.
         *
         * @param keys roughly how many keys to look at: more if they are unchanged, and fewer if
         *     they are long
         * @param to receives each changed key, and the position of its last change
         */
        void changed(int keys, ObjLongConsumer<byte[]> to, WorkBudget budget);
    }

    public OldValues(History history, long revision, long base) {
        this.history = history;
        this.revision = revision;
        this.base = base;
    }

    /** Lets the reads for a log entry go first, because all later writes wait for that entry. */
    public void yieldToEntries() {
        forClient = true;
    }

    /**
     * Holds the changes that this reader needs, and returns the action that releases them. Only a
     * client's reader does that, so this also calls {@link #yieldToEntries}.
     */
    public Runnable hold() {
        yieldToEntries();
        return history.retention().hold(revision + 1);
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
     * Returns the heap that the keys and values of the latest search take. That is 0 while all
     * changes after the revision are in the heap, where they count as the history's own.
     */
    public long heapBytes() {
        return heapBytes > 0 && history.isCold(revision + 1) ? heapBytes : 0;
    }

    /**
     * Searches for the old value of a key whose last change is at position {@code newest}. Returns
     * true if {@link #cell} now has the answer. Otherwise the caller should give up if
     * {@link #isLost}, and else call again in its next slice.
     */
    public boolean find(byte[] key, long newest, Upcoming upcoming, WorkBudget budget) {
        if (reading || isLost()) {
            return pause(budget);
        }
        ChangeLog log = history.log;
        long start = log.positionOf(revision + 1);
        ChainSearch.Wanted wanted = search == null ? null : search.get(key);
        if (search == null || wanted == null) {
            long space = history.retention().readAheadBytes() / 2;
            search = new ChainSearch(revision, base, start, Math.min(MAX_VALUE_BYTES, space));
            wanted = search.add(key, newest);
            if (!log.isRecent(start)) {
                upcoming.changed(
                        (int) Math.min(lookahead, space / ChainSearch.KEY_BYTES),
                        search::add,
                        budget);
                lookahead = Math.min(MAX_KEYS, 2 * lookahead);
            }
        }
        if (!wanted.loaded && log.isRecent(start)) {
            searchHeap(search, wanted, budget);
        } else if (!wanted.loaded) {
            searchFiles(search, wanted);
        }
        if (reading || failed) {
            return pause(budget);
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

    private boolean pause(WorkBudget budget) {
        if (reading) {
            budget.await(done);
        }
        return false;
    }

    private void searchHeap(ChainSearch running, ChainSearch.Wanted wanted, WorkBudget budget) {
        try {
            running.run(wanted, history.log::recentAt, history.log::recentAt, budget);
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
                    running.run(wanted, sequential, scattered, new WorkBudget(READ_WORK));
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
