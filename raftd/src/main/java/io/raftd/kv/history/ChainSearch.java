package io.raftd.kv.history;

import io.raftd.capacity.work.WorkBudget;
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
 * Finds the values that some keys had at a past revision, called "the revision" below. The answer
 * for a key is the old value in its first change after the revision.
 *
 * <p>The search follows each key's chain backwards. Most chains are short, and their value is taken
 * right after the last step, when the change is still in the reader's buffer. A key that is written
 * often has a long chain, but then the wanted change usually comes soon after the revision. So at
 * the first long chain, the search follows all chains together, also reads forwards from the
 * revision, and uses whichever direction finds a change first. Only one thread at a time may use a
 * search.
 */
final class ChainSearch {
    /**
     * The bytes of heap that each {@link Wanted} takes, not counting the bytes of its key and its
     * old value.
     */
    static final int KEY_BYTES = 256;

    /**
     * How many changes the search reads forwards for each step back along a chain. Reading forwards
     * is sequential, and therefore cheaper.
     */
    private static final int FORWARD_STEPS = 4;

    /**
     * How many steps the search takes along a key's chain before it also starts to read forwards.
     */
    private static final int SHORT_CHAIN = 4;

    private final long revision;
    private final long base;
    private final long start;

    /**
     * The limit in bytes for the old values that {@link #run} keeps in the heap at once. It stops
     * loading values once their total size exceeds this limit.
     */
    private final long maxValueBytes;

    private final List<Wanted> wanted = new ArrayList<>();
    private final Map<ByteBuffer, Wanted> byKey = new HashMap<>();

    /** The chains still to follow, highest position first, so that one backward pass serves all. */
    private final PriorityQueue<Wanted> chains =
            new PriorityQueue<>((a, b) -> Long.compare(b.next, a.next));

    private long forward;
    private long keyBytes;
    private long valueBytes;

    /** A key whose old value is wanted, and how far the search for it has got. */
    static final class Wanted {
        private final int number;
        private final byte[] key;

        /** The position of the next change to visit in the key's chain. */
        private long next;

        /**
         * The position of the oldest change of this key that the search has seen so far, among
         * those after the revision. Once the search is done, this change has the wanted old value.
         */
        private long first = Cell.NOWHERE;

        private boolean found;
        private int steps;

        /**
         * Whether the search has loaded the answer for this key into {@link #cell}. The answer is
         * the key's value and metadata at the revision, or null if the key did not exist then.
         */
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
     * Prepares a search at {@code revision}.
     *
     * @param start the position of the first change after the revision, or of an earlier change
     */
    ChainSearch(long revision, long base, long start, long maxValueBytes) {
        this.maxValueBytes = maxValueBytes;
        this.revision = revision;
        this.base = base;
        this.start = start;
        forward = start;
    }

    /**
     * Adds a key to search for. The key must have changed after the revision, and {@code newest} is
     * the position of its last change.
     */
    Wanted add(byte[] key, long newest) {
        Wanted added = new Wanted(wanted.size(), key, newest);
        wanted.add(added);
        byKey.put(ByteBuffer.wrap(key), added);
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
     * Continues the search, and then loads the answer for {@code needed}. If the budget runs out
     * first, {@code needed.loaded} stays false, and the caller must call again.
     *
     * <p>It also loads the answers for the keys that were added after {@code needed}, up to
     * {@link #maxValueBytes}, and releases all other answers.
     */
    void run(Wanted needed, ChangeSource sequential, ChangeSource scattered, WorkBudget budget)
            throws UnreadableChange {
        if (chains.isEmpty() && !followShortChain(needed, scattered, budget)) {
            wanted.stream().filter(key -> !key.found).forEach(chains::add);
        }
        while (!chains.isEmpty()) {
            Wanted key = chains.remove();
            if (!key.found) {
                stepBack(key, scattered, budget);
            }
            if (!key.found) {
                chains.add(key);
            }
            if (++key.steps > SHORT_CHAIN) {
                for (int i = 0; i < FORWARD_STEPS && !key.found && forward < key.first; i++) {
                    stepForward(sequential, budget);
                }
            }
            if (budget.isUsedUp() && !chains.isEmpty()) {
                return;
            }
        }
        valueBytes = 0;
        for (Wanted key : wanted) {
            key.loaded = key.number >= needed.number
                    && valueBytes <= maxValueBytes
                    && followShortChain(key, scattered, budget);
            key.cell = key.loaded ? scattered.at(key.first).completed(scattered).before() : null;
            valueBytes += key.cell == null ? 0 : key.cell.value().length();
        }
    }

    /** Returns whether the key's change is found within the steps of a short chain. */
    private boolean followShortChain(Wanted key, ChangeSource source, WorkBudget budget)
            throws UnreadableChange {
        for (; !key.found && key.steps < SHORT_CHAIN; key.steps++) {
            stepBack(key, source, budget);
        }
        return key.found;
    }

    private void stepBack(Wanted key, ChangeSource source, WorkBudget budget)
            throws UnreadableChange {
        RecordedChange change = read(source, key.next, budget);
        if (!Arrays.equals(change.key(), key.key)) {
            throw new UnreadableChange(key.next, "the record belongs to a different key");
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

    private void stepForward(ChangeSource source, WorkBudget budget) throws UnreadableChange {
        RecordedChange change = read(source, forward, budget);
        forward = change.end();
        Wanted key = change.revision() > revision ? get(change.key()) : null;
        if (key != null && !key.found) {
            key.first = change.position();
            key.found = true;
        }
    }

    private RecordedChange read(ChangeSource source, long position, WorkBudget budget)
            throws UnreadableChange {
        if (position < start) {
            throw new UnreadableChange(start, "a key's chain of changes is broken");
        }
        RecordedChange change = source.at(position);
        budget.spend(WorkBudget.KEY / 4 + change.length() / 64);
        return change;
    }
}
