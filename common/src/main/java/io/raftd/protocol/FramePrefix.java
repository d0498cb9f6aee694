package io.raftd.protocol;

import java.nio.ByteBuffer;

/**
 * The first {@value #BYTES} bytes of a frame, which hold its kind, lengths and request id. The
 * package documentation shows the layout.
 */
public record FramePrefix(FrameKind kind, int headerLength, int bodyLength, long id) {
    /** The length of the prefix. */
    public static final int BYTES = 20;

    private static final int MAGIC = 0xd2af;
    private static final int VERSION = 1;

    /**
     * Returns the number of bytes after the prefix. The sum cannot overflow if both lengths are
     * within the predefined {@link FrameLimits}.
     */
    public int rest() {
        return headerLength + bodyLength;
    }

    /**
     * Validates the four fields read from the wire and returns the prefix.
     *
     * @throws FrameException if the magic number, version or kind is wrong, or a length exceeds its
     *     limit
     */
    public static FramePrefix of(
            int word, int headerLength, int bodyLength, long id, FrameLimits limits)
            throws FrameException {
        FrameKind kind = kind(word);
        check("header", headerLength, limits.maxHeader());
        check("body", bodyLength, limits.maxBody());
        return new FramePrefix(kind, headerLength, bodyLength, id);
    }

    /**
     * Validates the first four bytes of a frame and returns its kind.
     *
     * @throws FrameException if the magic number, version or kind is wrong
     */
    public static FrameKind kind(int word) throws FrameException {
        if (word >>> 16 != MAGIC) {
            throw FrameException.notAFrame(word);
        }
        int version = word >>> 8 & 0xff;
        if (version != VERSION) {
            throw new FrameException(
                    ErrorCode.MISMATCH,
                    "unsupported frame version " + version + "; only version " + VERSION
                            + " is supported");
        }
        FrameKind kind = FrameKind.of(word & 0xff);
        if (kind == null) {
            throw new FrameException(ErrorCode.INVALID, "unknown frame kind " + (word & 0xff));
        }
        return kind;
    }

    /**
     * Reads and validates a prefix from a big-endian buffer with at least {@value #BYTES} bytes
     * remaining.
     */
    public static FramePrefix read(ByteBuffer in, FrameLimits limits) throws FrameException {
        return of(in.getInt(), in.getInt(), in.getInt(), in.getLong(), limits);
    }

    /** Returns whether this byte can be the first byte of a frame. */
    public static boolean canStartWith(byte first) {
        return first == (byte) (MAGIC >> 8);
    }

    /** Appends this prefix to a big-endian buffer. */
    public void write(ByteBuffer out) {
        out.putInt(word()).putInt(headerLength).putInt(bodyLength).putLong(id);
    }

    /** Returns the first four bytes on the wire: magic number, version and kind. */
    public int word() {
        return MAGIC << 16 | VERSION << 8 | kind.code();
    }

    private static void check(String part, int length, int max) throws FrameException {
        if (length < 0 || length > max) {
            throw new FrameException(
                    ErrorCode.TOO_LARGE,
                    "frame %s of %s bytes > %d"
                            .formatted(part, Integer.toUnsignedString(length), max));
        }
    }
}
