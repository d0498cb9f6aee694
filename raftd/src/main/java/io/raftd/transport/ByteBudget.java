package io.raftd.transport;

/** Limits the total bytes that a group of connections may buffer. Use only on the event loop. */
final class ByteBudget {
    private long left;

    ByteBudget(long bytes) {
        left = bytes;
    }

    /**
     * Reserves bytes, or releases them if {@code bytes} is negative. Returns false and reserves
     * nothing if too few bytes are left.
     */
    boolean take(long bytes) {
        if (bytes > left) {
            return false;
        }
        left -= bytes;
        return true;
    }

    long left() {
        return left;
    }
}
