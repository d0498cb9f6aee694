package io.raftd.kv.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Reads byte arrays eight bytes at a time, for fast hashing and key comparison. */
public final class ByteWords {
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private ByteWords() {}

    /**
     * Returns the eight bytes at offset {@code at} as a big-endian number. Bytes past the end of
     * the array count as zero.
     */
    public static long at(byte[] bytes, int at) {
        if (bytes.length - at >= Long.BYTES) {
            return whole(bytes, at);
        }
        int missing = at + Long.BYTES - bytes.length;
        if (missing < Long.BYTES && bytes.length >= Long.BYTES) {
            return whole(bytes, bytes.length - Long.BYTES) << (Byte.SIZE * missing);
        }
        long word = 0;
        for (int i = at; i < at + Long.BYTES; i++) {
            word = (word << 8) | (i < bytes.length ? bytes[i] & 0xff : 0);
        }
        return word;
    }

    /** Works like {@link #at}, but all eight bytes must lie within the array. */
    static long whole(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }
}
