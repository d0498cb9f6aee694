package io.raftd.sim;

/**
 * A simulated node's monotonic clock.
 *
 * @param offset the clock's reading at virtual time 0, in nanoseconds
 * @param drift the rate error; for example, 0.01 means 1% faster than virtual time
 */
record SimClock(long offset, double drift) {
    /** Returns the clock's reading at the given virtual time. */
    long at(long time) {
        return offset + time + (long) (time * drift);
    }

    /**
     * Returns the virtual time at which the clock reads {@code shown}, plus one microsecond to
     * allow for rounding.
     */
    long when(long shown) {
        return (long) ((shown - offset) / (1 + drift)) + 1000;
    }

    /** Returns a clock with the given drift that reads {@code shown} at the given virtual time. */
    static SimClock showing(long shown, long time, double drift) {
        return new SimClock(shown - time - (long) (time * drift), drift);
    }
}
