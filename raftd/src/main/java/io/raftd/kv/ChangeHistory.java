package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.Items.Cell;
import io.raftd.kv.command.Change;
import org.jspecify.annotations.Nullable;

/**
 * The most recent changes to the keys of the store, oldest first. The store uses this history for
 * watches and for reads at an old revision. A revision is the number that the store assigns to a
 * write. All changes of one write share a revision.
 *
 * <p>The history is part of the replicated state. It holds every change whose revision is at least
 * {@link #oldest}. To stay within its size limit, the history drops all changes of the oldest
 * revision at once.
 */
final class ChangeHistory {
    /** The initial size limit of the history. A leader never sets a higher limit. */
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

    /**
     * One change in the history. A cell holds a key's value and metadata. The cells are shared with
     * the store instead of being copied.
     *
     * @param revision the revision of the change, as clients see it
     * @param before the key's cell before the change, or null if the key did not exist
     * @param after the key's cell after the change, or null if the key was deleted
     */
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

    /** Creates an empty history. A limit of 0 means that the store does not keep a history yet. */
    ChangeHistory(long limit, long oldest) {
        this.limit = limit;
        this.oldest = oldest;
    }

    /**
     * Returns an independent copy. The copy shares the immutable changes. Only the array of
     * references is copied, and that array takes at most 2 MiB.
     */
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

    /**
     * Returns the position of the first change at or after the given revision. Returns
     * {@link #size} if there is no such change.
     */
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
