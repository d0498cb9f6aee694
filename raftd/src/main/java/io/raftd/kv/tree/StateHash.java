package io.raftd.kv.tree;

/**
 * Computes a 64-bit hash of one part of the key-value store. The store's digest is the sum of these
 * hashes. A hash is the same on every machine. It detects accidental differences and is not
 * cryptographic.
 */
public final class StateHash {
    /** 2^64 divided by the golden ratio. */
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private long state;

    /**
     * Starts a hash. Each kind of object has its own tag, so objects of different kinds hash
     * differently even if their fields are equal.
     */
    public StateHash(long tag) {
        state = tag;
    }

    public StateHash add(long word) {
        state = mix(state, word);
        return this;
    }

    public StateHash add(byte[] bytes) {
        long hash = mix(state, bytes.length);
        int whole = bytes.length - bytes.length % Long.BYTES;
        for (int at = 0; at < whole; at += Long.BYTES) {
            hash = mix(hash, ByteWords.whole(bytes, at));
        }
        state = whole < bytes.length ? mix(hash, ByteWords.at(bytes, whole)) : hash;
        return this;
    }

    private static long mix(long hash, long word) {
        long product = (hash ^ word) * MULTIPLIER;
        return product ^ (product >>> 32);
    }

    /**
     * Returns the hash. Two final mixing steps spread the input over all bits, so that different
     * store contents are unlikely to give the same sum of hashes.
     */
    public long end() {
        return add(0).add(0).state;
    }
}
