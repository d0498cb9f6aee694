package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Generates the values that one benchmark run writes. When a value is read back, it can be traced
 * to its write and checked for damage.
 *
 * <p>A value starts with a header: the run's id and the write's number, 8 bytes each. The remaining
 * bytes are the same throughout the run. A value shorter than {@value #HEADER} bytes holds a
 * truncated header.
 */
final class ValueGenerator {
    static final int HEADER = 2 * Long.BYTES;

    /**
     * The mark that identifies a benchmark's values. It forms the upper 16 bits of every run's id.
     */
    private static final long MARK = 0xBE7CL << 48;

    private static final long MARK_MASK = 0xFFFFL << 48;

    private final long run;
    private final byte[] pattern;
    private final byte[] scratch = new byte[HEADER];

    /** Creates a generator for values of {@code size} bytes. The seed determines the run's id. */
    ValueGenerator(long seed, int size) {
        SplittableRandom random = new SplittableRandom(seed);
        run = MARK | random.nextLong() & ~MARK_MASK;
        pattern = new byte[size];
        random.nextBytes(pattern);
    }

    /** Returns a new value. Call {@link #stamp} to fill in its header. */
    byte[] blank() {
        return pattern.clone();
    }

    /** Fills in the header of a value from {@link #blank}: the run's id and the write's number. */
    void stamp(byte[] value, long write) {
        ByteBuffer.wrap(scratch).putLong(run).putLong(write);
        System.arraycopy(scratch, 0, value, 0, Math.min(HEADER, value.length));
    }

    /** Returns whether {@code value} equals the value generated for the given write number. */
    boolean isOf(long write, byte[] value) {
        if (value.length != pattern.length) {
            return false;
        }
        ByteBuffer.wrap(scratch).putLong(run).putLong(write);
        int head = Math.min(HEADER, value.length);
        return Arrays.equals(value, 0, head, scratch, 0, head)
                && Arrays.equals(value, head, value.length, pattern, head, value.length);
    }

    /**
     * Returns whether another run may have written the value. If this run's values are too short
     * for a header, their writer cannot be identified, so the result is always true.
     */
    boolean isForeign(byte[] value) {
        if (pattern.length < HEADER) {
            return true;
        }
        if (value.length < HEADER) {
            return false;
        }
        long id = ByteBuffer.wrap(value).getLong();
        return (id & MARK_MASK) == MARK && id != run;
    }

    /** Returns whether the value has this run's size and starts with this run's id. */
    boolean isFromThisRun(ByteString value) {
        return value.size() == pattern.length && startsWith(value, run, Long.BYTES);
    }

    /** Returns whether the value starts with the mark that all runs share. */
    static boolean isFromAnyRun(ByteString value) {
        return !value.isEmpty() && startsWith(value, MARK, Short.BYTES);
    }

    /**
     * Returns whether the value starts with the first {@code bytes} bytes of the id. If the value
     * is shorter than that, only the bytes that it has must match.
     */
    private static boolean startsWith(ByteString value, long id, int bytes) {
        byte[] header = ByteBuffer.allocate(Long.BYTES).putLong(id).array();
        return value.startsWith(ByteString.copyFrom(header, 0, Math.min(bytes, value.size())));
    }
}
