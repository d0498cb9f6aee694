package io.raftd.kv;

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
final class Generations {
    /** The open pins, oldest generation first. */
    private final List<Pin> pins = new ArrayList<>();

    private long current = 1;
    private long lastForked;

    /** Keeps the parts of one generation, and of all earlier ones, from changing. */
    final class Pin {
        private final long generation;
        private long retainedBytes;

        private Pin(long generation) {
            this.generation = generation;
        }

        /** Returns the size of the parts that this pin holds and the structure has dropped. */
        long retainedBytes() {
            return retainedBytes;
        }

        /** Returns a second pin on the same parts. This pin must be open. */
        Pin duplicate() {
            Pin twin = new Pin(generation);
            twin.retainedBytes = retainedBytes;
            pins.add(pins.lastIndexOf(this) + 1, twin);
            return twin;
        }

        void close() {
            pins.remove(pins.lastIndexOf(this));
        }
    }

    long current() {
        return current;
    }

    boolean isShared(long generation) {
        return generation <= lastForked
                || !pins.isEmpty() && generation <= pins.get(pins.size() - 1).generation;
    }

    Pin pin() {
        Pin pin = new Pin(current++);
        pins.add(pin);
        return pin;
    }

    /** Shares all existing parts for good, and returns the generations of the fork. */
    Generations fork() {
        lastForked = current++;
        Generations fork = new Generations();
        fork.lastForked = lastForked;
        fork.current = current;
        return fork;
    }

    /** Charges a part that has left the structure to the pins that still hold it. */
    void dropped(long generation, long bytes) {
        for (int i = pins.size() - 1; i >= 0 && pins.get(i).generation >= generation; i--) {
            pins.get(i).retainedBytes += bytes;
        }
    }
}
