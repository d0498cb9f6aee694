package io.raftd.storage;

import io.raftd.storage.snapshot.SnapshotWriter;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Ways to damage a snapshot file that has at least two full blocks. */
public enum SnapshotDamage {
    FLIPPED_BIT,
    FLIPPED_BIT_IN_THE_TRAILER,
    SWAPPED_BLOCKS,
    MISSING_BLOCK,
    CUT_AFTER_A_BLOCK,
    CUT_IN_THE_TRAILER;

    private static final int HEADER_LENGTH_AT = 16;
    private static final int BLOCK = SnapshotWriter.BLOCK_HEADER + SnapshotWriter.BLOCK;

    /** Returns a damaged copy of the file. */
    public byte[] of(byte[] file) {
        int first = ByteBuffer.wrap(file).getInt(HEADER_LENGTH_AT);
        int second = first + BLOCK;
        return switch (this) {
            case FLIPPED_BIT -> flipped(file, second + BLOCK / 2);
            case FLIPPED_BIT_IN_THE_TRAILER -> flipped(file, file.length - 1);
            case SWAPPED_BLOCKS ->
                ByteBuffer.wrap(file.clone())
                        .put(first, file, second, BLOCK)
                        .put(second, file, first, BLOCK)
                        .array();
            case MISSING_BLOCK ->
                ByteBuffer.allocate(file.length - BLOCK)
                        .put(file, 0, first)
                        .put(file, second, file.length - second)
                        .array();
            case CUT_AFTER_A_BLOCK -> Arrays.copyOf(file, second);
            case CUT_IN_THE_TRAILER -> Arrays.copyOf(file, file.length - 1);
        };
    }

    private static byte[] flipped(byte[] file, int at) {
        byte[] copy = file.clone();
        copy[at] ^= 1;
        return copy;
    }
}
