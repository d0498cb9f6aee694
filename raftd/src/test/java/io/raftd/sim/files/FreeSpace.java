package io.raftd.sim.files;

import java.util.function.LongSupplier;

/**
 * The free space of a disk. It runs out in two ways: a write beyond {@link #limit} stores the part
 * that fits, and a write beyond {@link #setFree} stores nothing.
 */
public final class FreeSpace {
    /** The free space of a healthy disk in bytes, which is more than any test needs. */
    public static final long AMPLE = 1L << 40;

    private final LongSupplier used;
    private long limit = Long.MAX_VALUE;
    private long free = AMPLE;
    private Runnable onRefusal = () -> {};
    private boolean reserves = true;

    FreeSpace(LongSupplier used) {
        this.used = used;
    }

    /** Limits the total size of all files. */
    public void limit(long bytes) {
        limit = bytes;
    }

    /** Sets the number of bytes by which the files can still grow. */
    public void setFree(long bytes) {
        setFree(bytes, () -> {});
    }

    /** Sets the free space. Runs {@code callback} whenever a write does not fit. */
    public void setFree(long bytes, Runnable callback) {
        free = bytes;
        onRefusal = callback;
    }

    /** Makes this a copy-on-write file system, on which preallocation reserves no space. */
    public void reserveNothing() {
        reserves = false;
    }

    /** Returns whether free space is limited, so that any write may fail. */
    public boolean isFull() {
        return bytes() < AMPLE / 2;
    }

    boolean reserves() {
        return reserves;
    }

    long bytes() {
        return Math.min(free, belowLimit());
    }

    /** Returns how many bytes fit of a write that would make its file {@code growth} longer. */
    int fitting(int length, long growth) {
        long excess = growth == 0 ? 0 : Math.max(0, growth - belowLimit());
        return (int) Math.max(0, length - excess);
    }

    /** Takes free space, and returns false if there is too little. */
    boolean take(long bytes) {
        if (bytes > free) {
            onRefusal.run();
            return false;
        }
        free -= bytes;
        return true;
    }

    void release(long bytes) {
        free += bytes;
    }

    private long belowLimit() {
        return limit == Long.MAX_VALUE ? limit : limit - used.getAsLong();
    }
}
