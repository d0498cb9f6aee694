package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.capacity.work.Signal;
import io.raftd.kv.tree.Cell;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the values of keys at an old revision, for one reader. When it must read the files, it
 * also fetches the reader's next keys, twice as many each time.
 */
public final class OldValues {
    private static final int MAX_KEYS = 1024;
    private static final int MAX_VALUE_BYTES = 128 << 10;

    /** The work of one read from the files, after which other readers get their turn. */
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

    /** Whether the reader is a client, and not a log entry that is being applied. */
    private boolean forClient;

    /** The keys that a reader comes to next. */
    public interface Upcoming {
        /**
         * Looks at about {@code keys} keys, and passes on the changed ones with their positions.
         */
        void changed(int keys, ObjLongConsumer<byte[]> to, Quota quota);
    }

    /**
     * Creates a reader of the values at a revision. {@code base} is the store's revision before the
     * last restore.
     */
    public OldValues(History history, long revision, long base) {
        this.history = history;
        this.revision = revision;
        this.base = base;
    }

    /** Lets the entries that are being applied read the files first. */
    public void yieldToEntries() {
        forClient = true;
    }

    /** Keeps the changes after the revision in the history, until the result is run. */
    public Runnable hold() {
        yieldToEntries();
        return history.hold(revision + 1);
    }

    /** Returns whether this node no longer has all changes after the revision. */
    public boolean isLost() {
        return failed || history.isClosed() || history.log.missingThrough() > revision;
    }

    public int fileReads() {
        return fileReads;
    }

    /** Returns the memory of the last search, unless the history still has its values anyway. */
    public long heapBytes() {
        return heapBytes > 0 && history.isCold(revision + 1) ? heapBytes : 0;
    }

    /**
     * Searches for a key whose last change, at position {@code newest}, came after the revision.
     * Returns whether {@link #cell} has the answer. If not, ask again unless this {@link #isLost}.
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

    /** Returns the cell that {@link #find} has found, or null if the key was absent. */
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
