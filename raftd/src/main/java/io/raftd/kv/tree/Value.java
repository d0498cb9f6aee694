package io.raftd.kv.tree;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a stored value. A long one is kept in pieces, because a collector with regions
 * wastes up to half of the heap on long arrays, and the memory plan counts only their lengths.
 */
public final class Value {
    /** With its header, a piece takes at most 256 KiB. */
    static final int PIECE_BYTES = (256 << 10) - 32;

    static final Value EMPTY = of(new byte[0]);

    private final byte[] piece;
    private final @Nullable Value rest;
    private final int length;

    private Value(byte[] piece, @Nullable Value rest) {
        this.piece = piece;
        this.rest = rest;
        length = piece.length + (rest == null ? 0 : rest.length);
    }

    /** Returns a value that may share the array, which must not change afterwards. */
    public static Value of(byte[] bytes) {
        return bytes.length <= PIECE_BYTES
                ? new Value(bytes, null)
                : read(ByteBuffer.wrap(bytes), bytes.length);
    }

    public static Value read(ByteBuffer in, int length) {
        byte[] piece = new byte[Math.min(length, PIECE_BYTES)];
        in.get(piece);
        return new Value(piece, length == piece.length ? null : read(in, length - piece.length));
    }

    public int length() {
        return length;
    }

    /** Returns all bytes. The array must not be changed, and a long one not be kept. */
    public byte[] bytes() {
        return prefix(length);
    }

    /** Returns the first {@code maxBytes} of {@link #bytes}. */
    byte[] prefix(int maxBytes) {
        if (rest == null && length <= maxBytes) {
            return piece;
        }
        ByteBuffer out = ByteBuffer.allocate(Math.min(length, maxBytes));
        for (Value at = this; at != null && out.hasRemaining(); at = at.rest) {
            out.put(at.piece, 0, Math.min(at.piece.length, out.remaining()));
        }
        return out.array();
    }

    public void writeTo(ByteBuffer out) {
        for (Value at = this; at != null; at = at.rest) {
            out.put(at.piece);
        }
    }

    public void writeTo(OutputStream out) throws IOException {
        for (Value at = this; at != null; at = at.rest) {
            out.write(at.piece);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Value value
                && Arrays.equals(piece, value.piece)
                && Objects.equals(rest, value.rest);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(piece);
    }
}
