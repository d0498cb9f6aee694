package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.Items.Cell;
import org.jspecify.annotations.Nullable;

/**
 * The most recent changes, oldest first. The history is part of the replicated state. It holds
 * every change from the revision {@link #oldest} on, and drops whole revisions to stay within its
 * limit.
 */
final class ChangeHistory {
    /** The initial limit, and the highest limit that a leader sets. */
    static final long MAX_BYTES = 64 << 20;

    /** The hash seed: "history" in ASCII. */
    private static final long HISTORY_TAG = 0x686973746f7279L;

    /** The approximate heap size of a change without its key and values. */
    private static final int OVERHEAD = 192;

    /** A ring buffer whose length is a power of two. */
    private @Nullable Kept[] ring = new @Nullable Kept[16];

    private int head;
    private int size;
    private long limit;
    private long oldest;
    private long bytes;
    private long digest;

    /** A change that shares its cells with the store. Its revision is the one that clients see. */
    record Kept(
            byte[] key,
            long revision,
            @Nullable Cell before,
            @Nullable Cell after) {
        long bytes() {
            return (long) OVERHEAD
                    + key.length
                    + (before == null ? 0 : before.value().length)
                    + (after == null ? 0 : after.value().length);
        }

        long hash() {
            return new StateHash(HISTORY_TAG)
                    .add(revision)
                    .add(before == null ? 0 : before.hash())
                    .add(after == null ? 0 : after.hash())
                    .end();
        }

        Change change(long base) {
            return new Change(
                    key,
                    revision,
                    after == null ? null : after.item(key, base),
                    before == null ? null : before.item(key, base));
        }
    }

    /** Creates an empty history. A limit of 0 stands for a store that keeps no history yet. */
    ChangeHistory(long limit, long oldest) {
        this.limit = limit;
        this.oldest = oldest;
    }

    /** Returns an independent copy. Only the references are copied, which take at most 2 MiB. */
    ChangeHistory fork() {
        ChangeHistory fork = new ChangeHistory(limit, oldest);
        fork.ring = ring.clone();
        fork.head = head;
        fork.size = size;
        fork.bytes = bytes;
        fork.digest = digest;
        return fork;
    }

    long limit() {
        return limit;
    }

    void setLimit(long maxBytes) {
        limit = maxBytes;
    }

    long oldest() {
        return oldest;
    }

    long bytes() {
        return bytes;
    }

    int size() {
        return size;
    }

    long digest() {
        return digest + new StateHash(HISTORY_TAG).add(limit).add(oldest).end();
    }

    Kept get(int position) {
        return requireNonNull(ring[(head + position) & (ring.length - 1)]);
    }

    /** Returns the position of the first change at or after the revision, or {@link #size}. */
    int positionOf(long revision) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).revision < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void add(Kept change) {
        if (size == ring.length) {
            resize(2 * size);
        }
        ring[(head + size++) & (ring.length - 1)] = change;
        bytes += change.bytes();
        digest += change.hash();
    }

    /** Drops the oldest revisions until the history is within its limit. */
    void trim() {
        while (bytes > limit) {
            compact(get(0).revision + 1);
        }
    }

    /** Drops the changes before the revision. */
    void compact(long revision) {
        oldest = revision;
        while (size > 0 && get(0).revision < revision) {
            bytes -= get(0).bytes();
            digest -= get(0).hash();
            ring[head] = null;
            head = (head + 1) & (ring.length - 1);
            size--;
        }
        if (size + 16 < ring.length / 4) {
            resize(2 * Integer.highestOneBit(size + 16));
        }
    }

    private void resize(int length) {
        @Nullable Kept[] resized = new @Nullable Kept[length];
        for (int i = 0; i < size; i++) {
            resized[i] = get(i);
        }
        ring = resized;
        head = 0;
    }
}
