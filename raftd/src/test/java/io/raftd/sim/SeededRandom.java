package io.raftd.sim;

import java.util.List;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/**
 * The simulator's random number generator (SplitMix64). A seed gives the same sequence on any JVM.
 * Each component gets its own stream from {@link #fork}, so a component can draw more numbers
 * without affecting the other components.
 */
public final class SeededRandom implements LongUnaryOperator {
    private static final long STEP = 0x9e3779b97f4a7c15L;

    private final long seed;
    private long state;

    public SeededRandom(long seed) {
        this.seed = seed;
        this.state = seed;
    }

    /** Returns a new stream that depends only on this stream's seed and on {@code purpose}. */
    public SeededRandom fork(String purpose) {
        long mixed = seed;
        for (int i = 0; i < purpose.length(); i++) {
            mixed = mix(mixed + STEP + purpose.charAt(i));
        }
        return new SeededRandom(mixed);
    }

    /** Scrambles the bits of a number. */
    public static long mix(long z) {
        long a = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
        long b = (a ^ a >>> 27) * 0x94d049bb133111ebL;
        return b ^ b >>> 31;
    }

    long bits() {
        state += STEP;
        return mix(state);
    }

    /** Exposes {@link #below(long)} as the random source of the Raft core. */
    @Override
    public long applyAsLong(long bound) {
        return below(bound);
    }

    /** Returns a number from 0 to {@code bound - 1}. */
    public long below(long bound) {
        return Long.remainderUnsigned(bits(), bound);
    }

    public int below(int bound) {
        return (int) below((long) bound);
    }

    /** Returns a number from {@code low} to {@code high}, inclusive. */
    public long between(long low, long high) {
        return low + below(high - low + 1);
    }

    double unit() {
        return (bits() >>> 11) * 0x1p-53;
    }

    public boolean withProbability(double probability) {
        return unit() < probability;
    }

    /** Returns an exponentially distributed number, capped at 20 times the mean. */
    public long exponential(long mean) {
        return (long) Math.min(20.0 * mean, -StrictMath.log(1 - unit()) * mean);
    }

    public <T> T pick(List<T> some) {
        return some.get(below(some.size()));
    }

    public UUID uuid() {
        return new UUID(bits(), bits());
    }
}
