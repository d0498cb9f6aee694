package io.raftd.kv;

/**
 * Computes the 64-bit hashes from which the store's digest is summed. The result is the same on
 * every machine. The hash detects accidental differences and is not cryptographic.
 */
final class StateHash {
    /** 2^64 divided by the golden ratio. */
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private long state;

    /** Starts a hash. Each kind of object uses its own tag, so equal fields hash differently. */
    StateHash(long tag) {
        state = tag;
    }

    StateHash add(long word) {
        long product = (state ^ word) * MULTIPLIER;
        state = product ^ (product >>> 32);
        return this;
    }

    StateHash add(byte[] bytes) {
        add(bytes.length);
        for (int at = 0; at < bytes.length; at += Long.BYTES) {
            add(ByteWords.at(bytes, at));
        }
        return this;
    }

    /**
     * Returns the hash. Two final mixing steps spread the input over all bits, so that different
     * sets are unlikely to have the same sum of hashes.
     */
    long end() {
        return add(0).add(0).state;
    }
}
