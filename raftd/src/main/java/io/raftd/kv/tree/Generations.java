package io.raftd.kv.tree;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides which parts of a copy-on-write structure may change in place. Each part is stamped with
 * the generation in which it was made. Making a copy of the structure ends the generation, and all
 * parts made until then are shared.
 *
 * <p>There are two kinds of copy. A <i>fork</i> shares its parts for good; it can be written to, or
 * handed to another thread. A <i>pin</i> is read-only and stays on this thread. Once it is closed,
 * the parts that were not written meanwhile can change in place again, so a short read causes no
 * copying.
 */
public final class Generations {
    /** The open pins, oldest generation first. */
    private final List<Pin> pins = new ArrayList<>();

    private long current = 1;
    private long lastForked;

    /** Keeps the parts of one generation, and of all earlier ones, from changing. */
    public final class Pin {
        private final long generation;
        private long retainedBytes;

        /** At least the part of {@link #retainedBytes} that no older pin holds too. */
        private long ownBytes;

        private Pin(long generation) {
            this.generation = generation;
        }

        /**
         * Returns this pin's share of the parts that the structure has dropped. A part that several
         * pins hold is charged to the oldest, so the shares add up.
         */
        long retainedBytes() {
            return ownBytes;
        }

        /** Returns a second pin on the same parts. This pin must be open. */
        public Pin duplicate() {
            Pin twin = new Pin(generation);
            twin.retainedBytes = retainedBytes;
            pins.add(pins.lastIndexOf(this) + 1, twin);
            return twin;
        }

        public void close() {
            int position = pins.lastIndexOf(this);
            pins.remove(position);
            if (position < pins.size()) {
                Pin heir = pins.get(position);
                heir.ownBytes = Math.min(heir.retainedBytes, heir.ownBytes + ownBytes);
            }
        }
    }

    public long current() {
        return current;
    }

    public boolean isShared(long generation) {
        return generation <= lastForked
                || !pins.isEmpty() && generation <= pins.get(pins.size() - 1).generation;
    }

    public Pin pin() {
        Pin pin = new Pin(current++);
        pins.add(pin);
        return pin;
    }

    /** Shares all existing parts for good, and returns the generations of the fork. */
    public Generations fork() {
        lastForked = current++;
        Generations fork = new Generations();
        fork.lastForked = lastForked;
        fork.current = current;
        return fork;
    }

    /** Charges a part that has left the structure to the pins that still hold it. */
    void dropped(long generation, long bytes) {
        Pin oldest = null;
        for (int i = pins.size() - 1; i >= 0 && pins.get(i).generation >= generation; i--) {
            oldest = pins.get(i);
            oldest.retainedBytes += bytes;
        }
        if (oldest != null) {
            oldest.ownBytes += bytes;
        }
    }
}
