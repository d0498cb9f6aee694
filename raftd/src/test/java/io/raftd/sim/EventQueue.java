package io.raftd.sim;

import java.util.Arrays;

/**
 * The simulator's queue of future events, and its virtual clock in nanoseconds. Events run in time
 * order. Events with the same time run in the order in which they were scheduled.
 *
 * <p>The queue is on the simulator's hot path, so it is a binary heap in primitive arrays. Each
 * action stays at a fixed index of {@link #actions}, called its slot. The heap holds slot numbers
 * instead of the actions.
 */
public final class EventQueue {
    private static final int INITIAL = 64;

    private long[] times = new long[INITIAL];
    private long[] sequences = new long[INITIAL];
    private int[] slots = slots(0, INITIAL);
    private Runnable[] actions = new Runnable[INITIAL];
    private int size;
    private long now;
    private long planned;
    private long done;

    /**
     * Creates the free slot numbers {@code first} to {@code end - 1}, with number i at position i
     * of the returned array. In the field {@code slots}, the first {@code size} positions belong to
     * the heap, and the remaining positions hold free slot numbers.
     */
    private static int[] slots(int first, int end) {
        int[] slots = new int[end];
        for (int i = first; i < end; i++) {
            slots[i] = i;
        }
        return slots;
    }

    public long now() {
        return now;
    }

    /** Returns the number of events that have run. */
    long done() {
        return done;
    }

    /** Schedules an action. If {@code time} is in the past, the current time is used instead. */
    void at(long time, Runnable action) {
        if (size == times.length) {
            grow();
        }
        long due = Math.max(time, now);
        int slot = slots[size];
        actions[slot] = action;
        int hole = size++;
        while (hole > 0 && due < times[(hole - 1) / 2]) {
            move((hole - 1) / 2, hole);
            hole = (hole - 1) / 2;
        }
        put(hole, due, planned++, slot);
    }

    private void grow() {
        times = Arrays.copyOf(times, 2 * size);
        sequences = Arrays.copyOf(sequences, 2 * size);
        actions = Arrays.copyOf(actions, 2 * size);
        int[] more = slots(size, 2 * size);
        System.arraycopy(slots, 0, more, 0, size);
        slots = more;
    }

    public void after(long delay, Runnable action) {
        at(now + delay, action);
    }

    /**
     * Runs the next event if it is due by {@code end}. Otherwise advances the clock to {@code end}
     * and returns false.
     */
    public boolean next(long end) {
        if (size == 0 || times[0] > end) {
            now = Math.max(now, end);
            return false;
        }
        now = times[0];
        Runnable action = actions[slots[0]];
        removeFirst();
        done++;
        action.run();
        return true;
    }

    /** Runs all events that are due by {@code end}. */
    public void run(long end) {
        boolean more = true;
        while (more) {
            more = next(end);
        }
    }

    /** Replaces the root of the heap with the last element, and sifts that element down. */
    private void removeFirst() {
        int freed = slots[0];
        int last = --size;
        long time = times[last];
        long sequence = sequences[last];
        int slot = slots[last];
        int hole = 0;
        int child = earlierChild(hole);
        while (child < last && isBefore(child, time, sequence)) {
            move(child, hole);
            hole = child;
            child = earlierChild(hole);
        }
        put(hole, time, sequence, slot);
        slots[last] = freed;
    }

    private int earlierChild(int parent) {
        int left = 2 * parent + 1;
        int right = left + 1;
        return right < size && isBefore(right, times[left], sequences[left]) ? right : left;
    }

    private boolean isBefore(int position, long time, long sequence) {
        return times[position] < time || times[position] == time && sequences[position] < sequence;
    }

    private void move(int from, int to) {
        put(to, times[from], sequences[from], slots[from]);
    }

    private void put(int position, long time, long sequence, int slot) {
        times[position] = time;
        sequences[position] = sequence;
        slots[position] = slot;
    }
}
