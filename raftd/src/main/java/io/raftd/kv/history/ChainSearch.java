package io.raftd.kv.history;

import io.raftd.capacity.work.Quota;
import io.raftd.kv.tree.Cell;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that some keys had at a revision, by reading each key's first change after it.
 * The changes of a key form a chain, newest first. A busy key has a long chain, but then its first
 * change is usually close to the revision, so the search also walks forwards from there.
 *
 * <p>One thread at a time may use a search.
 */
final class ChainSearch {
    /** The heap size of a wanted key without its arrays. */
    static final int KEY_BYTES = 256;

    /** Walking forwards is cheaper, so it takes this many steps for each step along a chain. */
    private static final int FORWARD_STEPS = 4;

    /** For a chain of up to this length, walking forwards does not pay. */
    private static final int SHORT_CHAIN = 4;

    private final long revision;
    private final long base;
    private final long start;

    /** The size of the values that the search holds at a time, unless one is larger. */
    private final long maxValueBytes;

    private final List<Wanted> wanted = new ArrayList<>();
    private final Map<ByteBuffer, Wanted> byKey = new HashMap<>();

    /** The newest comes first, so that each file is visited once. */
    private final PriorityQueue<Wanted> chains =
            new PriorityQueue<>((a, b) -> Long.compare(b.next, a.next));

    private long forward;
    private long keyBytes;
    private long valueBytes;

    /** One key of a search. */
    static final class Wanted {
        private final int number;
        private final byte[] key;

        /** The next change of the chain to look at. */
        private long next;

        /** The oldest change after the revision so far. */
        private long first = Cell.NOWHERE;

        private boolean found;
        private int steps;

        /** Whether {@link #cell} is the answer. */
        boolean loaded;

        @Nullable
        Cell cell;

        private Wanted(int number, byte[] key, long newest) {
            this.number = number;
            this.key = key;
            next = newest;
        }
    }

    /**
     * Prepares a search for the cells at a revision. {@code start} is the position of the first
     * change after the revision, or of an earlier one.
     */
    ChainSearch(long revision, long base, long start, long maxValueBytes) {
        this.maxValueBytes = maxValueBytes;
        this.revision = revision;
        this.base = base;
        this.start = start;
        forward = start;
    }

    /** Adds a key whose last change, at position {@code newest}, came after the revision. */
    Wanted add(byte[] key, long newest) {
        Wanted added = new Wanted(wanted.size(), key, newest);
        wanted.add(added);
        byKey.put(ByteBuffer.wrap(key), added);
        chains.add(added);
        keyBytes += KEY_BYTES + key.length;
        return added;
    }

    @Nullable
    Wanted get(byte[] key) {
        return byKey.get(ByteBuffer.wrap(key));
    }

    long heapBytes() {
        return keyBytes + valueBytes;
    }

    /**
     * Continues the search until the quota runs out. Once all keys are found, it loads the old cell
     * of {@code needed}, and those of the following keys while they fit.
     */
    void run(Wanted needed, ChangeSource sequential, ChangeSource scattered, Quota quota)
            throws UnreadableChange {
        while (!chains.isEmpty()) {
            Wanted key = chains.remove();
            if (!key.found) {
                stepBack(key, scattered, quota);
            }
            if (!key.found) {
                chains.add(key);
            }
            if (++key.steps > SHORT_CHAIN) {
                for (int i = 0; i < FORWARD_STEPS && !key.found && forward < key.first; i++) {
                    stepForward(sequential, quota);
                }
            }
            if (quota.isUsedUp() && !chains.isEmpty()) {
                return;
            }
        }
        valueBytes = 0;
        for (Wanted key : wanted) {
            key.loaded = key.number >= needed.number && valueBytes <= maxValueBytes;
            key.cell = key.loaded ? scattered.at(key.first).completed(scattered).before() : null;
            valueBytes += key.cell == null ? 0 : key.cell.value().length();
        }
    }

    private void stepBack(Wanted key, ChangeSource source, Quota quota) throws UnreadableChange {
        RecordedChange change = read(source, key.next, quota);
        if (!Arrays.equals(change.key(), key.key)) {
            throw new UnreadableChange(key.next, "the change belongs to another key");
        }
        if (change.revision() <= revision) {
            key.found = true;
            return;
        }
        Cell before = change.before();
        key.first = change.position();
        key.next = change.previous();
        key.found = before == null ? key.next < start : base + before.modRevision() <= revision;
    }

    private void stepForward(ChangeSource source, Quota quota) throws UnreadableChange {
        RecordedChange change = read(source, forward, quota);
        forward = change.end();
        Wanted key = change.revision() > revision ? get(change.key()) : null;
        if (key != null && !key.found) {
            key.first = change.position();
            key.found = true;
        }
    }

    private RecordedChange read(ChangeSource source, long position, Quota quota)
            throws UnreadableChange {
        if (position < start) {
            throw new UnreadableChange(start, "a key's chain of changes is broken");
        }
        RecordedChange change = source.at(position);
        quota.spend(Quota.KEY / 4 + change.length() / 64);
        return change;
    }
}
