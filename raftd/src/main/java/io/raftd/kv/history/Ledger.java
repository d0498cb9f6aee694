package io.raftd.kv.history;

import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.StateHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps account of the size and the hash of each revision in a {@link History} until its first
 * trim. Only the logs and snapshots of older releases have changes from that time.
 *
 * <p>Until the first trim, the history is replicated state, so all replicas must keep exactly the
 * same changes, and a snapshot contains them. Each replica drops the oldest revisions when the
 * sizes in its ledger exceed a limit, which is the same on all. The history reports that limit and
 * those sizes as its own. The hashes of the remaining changes go into the store's digest.
 */
public final class Ledger {

    /** The seed of the ledger's hashes. It is the word "history" in ASCII. */
    private static final long HISTORY_TAG = 0x686973746f7279L;

    /** The bytes that each change counts towards the limit, in addition to its key and values. */
    private static final int OVERHEAD = 192;

    private static final int BYTES = 0;
    private static final int DIGEST = 1;
    private static final int CHANGES = 2;
    private static final int SUMS = 3;
    private static final int PAGE_REVISIONS = 256;

    /** The bytes of heap that the ledger takes for each revision. */
    public static final int REVISION_BYTES = SUMS * Long.BYTES;

    /**
     * Three running sums for each revision: the total size, the sum of the hashes, and the number
     * of all changes that were added before that revision. Subtracting these from {@link #totals}
     * gives the sums for that revision and all later ones. Each element of the list is an array
     * with the sums of {@link #PAGE_REVISIONS} consecutive revisions.
     */
    private final List<long[]> pages = new ArrayList<>();

    private final long[] totals = new long[SUMS];
    private long limit;

    /** The revision whose sums come first in {@link #pages}. */
    private long base;

    private long first;
    private long end;

    Ledger(long limit) {
        this.limit = limit;
    }

    /** Returns what one change adds to the store's digest. */
    public static long hash(long revision, @Nullable Cell before, @Nullable Cell after) {
        return new StateHash(HISTORY_TAG)
                .add(revision)
                .add(before == null ? 0 : before.hash())
                .add(after == null ? 0 : after.hash())
                .end();
    }

    /**
     * Returns what an empty history with this size limit and oldest revision adds to the digest.
     */
    public static long hash(long limit, long oldest) {
        return new StateHash(HISTORY_TAG).add(limit).add(oldest).end();
    }

    long limit() {
        return limit;
    }

    void setLimit(long bytes) {
        limit = bytes;
    }

    long heapBytes() {
        return (end - base) * REVISION_BYTES;
    }

    /**
     * Adds a change to the totals. It must belong to the newest revision in the ledger, or begin
     * the next one.
     */
    void add(RecordedChange change) {
        if (first == end) {
            pages.clear();
            base = change.revision();
            first = base;
            end = base;
        }
        if (change.revision() == end) {
            if (slot(end) == 0) {
                pages.add(new long[PAGE_REVISIONS * SUMS]);
            }
            System.arraycopy(totals, 0, pages.getLast(), slot(end++), SUMS);
        }
        totals[BYTES] += (long) OVERHEAD
                + change.key().length
                + valueBytes(change.before())
                + valueBytes(change.after());
        totals[DIGEST] += hash(change.revision(), change.before(), change.after());
        totals[CHANGES]++;
    }

    private static int valueBytes(@Nullable Cell cell) {
        return cell == null ? 0 : cell.value().length();
    }

    private int slot(long revision) {
        return (int) ((revision - base) % PAGE_REVISIONS) * SUMS;
    }

    private long sumFrom(long revision, int sum) {
        long from = Math.max(first, revision);
        return from >= end
                ? 0
                : totals[sum] - pages.get((int) ((from - base) / PAGE_REVISIONS))[slot(from) + sum];
    }

    long bytesFrom(long revision) {
        return sumFrom(revision, BYTES);
    }

    long changes() {
        return sumFrom(first, CHANGES);
    }

    long digest(long oldest) {
        return sumFrom(first, DIGEST) + hash(limit, oldest);
    }

    boolean exceedsLimit() {
        return bytesFrom(first) > limit;
    }

    /**
     * Returns the oldest revision to keep so that the changes from there on fit the limit. Call
     * this only if {@link #exceedsLimit}.
     */
    long oldestWithinLimit() {
        return bytesFrom(first + 1) <= limit
                ? first + 1
                : Search.first(first, end, revision -> bytesFrom(revision) <= limit);
    }

    void dropBefore(long revision) {
        first = Math.max(first, Math.min(revision, end));
        int obsolete = (int) ((first - base) / PAGE_REVISIONS);
        if (obsolete > 0) {
            pages.subList(0, obsolete).clear();
            base += (long) obsolete * PAGE_REVISIONS;
        }
    }
}
