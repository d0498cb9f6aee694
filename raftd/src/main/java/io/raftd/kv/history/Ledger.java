package io.raftd.kv.history;

import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.StateHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The size and the hash of each revision of a history. Below feature level 4 they are replicated
 * state: every replica drops what exceeds a limit in bytes, and the rest is part of the digest.
 */
public final class Ledger {

    /** The hash seed: "history" in ASCII. */
    private static final long HISTORY_TAG = 0x686973746f7279L;

    /** What a change counts without its key and values. */
    private static final int OVERHEAD = 192;

    private static final int BYTES = 0;
    private static final int DIGEST = 1;
    private static final int CHANGES = 2;
    private static final int SUMS = 3;
    private static final int PAGE_REVISIONS = 256;

    /** The heap size of one revision. */
    public static final int REVISION_BYTES = SUMS * Long.BYTES;

    /** For each revision, the sums of all earlier changes. */
    private final List<long[]> pages = new ArrayList<>();

    private final long[] totals = new long[SUMS];
    private long limit;

    /** The revision with which the first page starts. */
    private long base;

    private long first;
    private long end;

    Ledger(long limit) {
        this.limit = limit;
    }

    /** Returns a change's share of the digest. */
    public static long hash(long revision, @Nullable Cell before, @Nullable Cell after) {
        return new StateHash(HISTORY_TAG)
                .add(revision)
                .add(before == null ? 0 : before.hash())
                .add(after == null ? 0 : after.hash())
                .end();
    }

    /** Returns the digest of a history without its changes. */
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

    /** Adds a change of the last revision, or of the one that follows it. */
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
            System.arraycopy(totals, 0, pages.get(pages.size() - 1), slot(end++), SUMS);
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

    /** Returns the oldest revision from which the changes are within the limit. */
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
