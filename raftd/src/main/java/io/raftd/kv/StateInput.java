package io.raftd.kv;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Reads the big-endian fields of a serialized store from a stream, and tracks their offsets for
 * error messages. Every read throws IOException if the stream ends within the field.
 */
final class StateInput {
    private static final int BUFFER_BYTES = 64 << 10;

    private final InputStream in;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).flip();

    /** The number of bytes consumed. */
    private long offset;

    /** The offset of the field that was read last. */
    private long field;

    StateInput(InputStream in) {
        this.in = in;
    }

    long offset() {
        return offset;
    }

    byte int8() throws IOException {
        return next(Byte.BYTES).get();
    }

    int unsigned16() throws IOException {
        return Short.toUnsignedInt(next(Short.BYTES).getShort());
    }

    int int32() throws IOException {
        return next(Integer.BYTES).getInt();
    }

    long int64() throws IOException {
        return next(Long.BYTES).getLong();
    }

    /**
     * Reads {@code length} bytes. The caller must have checked that an array of this size is safe
     * to allocate.
     */
    byte[] bytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        int buffered = Math.min(length, buffer.remaining());
        buffer.get(bytes, 0, buffered);
        begin(length);
        if (in.readNBytes(bytes, buffered, length - buffered) < length - buffered) {
            throw cutOff();
        }
        return bytes;
    }

    /** Checks that the stream has no more bytes. */
    void end() throws IOException {
        begin(0);
        if (buffer.hasRemaining() || in.read() >= 0) {
            throw refusal("unexpected bytes after the end of the state");
        }
    }

    /** Starts a field and returns the buffer, filled with at least {@code length} bytes. */
    private ByteBuffer next(int length) throws IOException {
        if (buffer.remaining() < length) {
            fill(length);
        }
        begin(length);
        return buffer;
    }

    private void fill(int length) throws IOException {
        buffer.compact();
        while (buffer.position() < length) {
            int read = in.read(buffer.array(), buffer.position(), buffer.remaining());
            if (read < 0) {
                begin(length);
                throw cutOff();
            }
            buffer.position(buffer.position() + read);
        }
        buffer.flip();
    }

    private void begin(int length) {
        field = offset;
        offset += length;
    }

    private IOException cutOff() {
        return refusal("the data ends inside a field of " + (offset - field) + " bytes");
    }

    /** Returns an exception that reports a problem at the offset of the last field. */
    IOException refusal(String what) {
        return new IOException("cannot read the state at byte " + field + ": " + what);
    }
}
