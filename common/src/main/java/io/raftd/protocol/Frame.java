package io.raftd.protocol;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One frame of the wire protocol: a fixed-size prefix, an encoded protobuf header, and a raw body.
 */
public final class Frame {
    /** An empty body. */
    public static final byte[] EMPTY = {};

    private final FramePrefix prefix;
    private final byte[] header;
    private final byte[] body;

    /**
     * Creates a frame without copying the arrays. Their lengths must match the lengths stated in
     * the prefix, and the caller must not modify the arrays afterwards.
     */
    public Frame(FramePrefix prefix, byte[] header, byte[] body) {
        this.prefix = prefix;
        this.header = header;
        this.body = body;
    }

    /** Creates a frame. The id is 0 for kinds that have no request id. */
    public static Frame of(FrameKind kind, long id, byte[] header, byte[] body) {
        return new Frame(new FramePrefix(kind, header.length, body.length, id), header, body);
    }

    public FramePrefix prefix() {
        return prefix;
    }

    public FrameKind kind() {
        return prefix.kind();
    }

    /** Returns the request id, which a request and its response share. */
    public long id() {
        return prefix.id();
    }

    /** Returns the encoded header without copying it. */
    public byte[] header() {
        return header;
    }

    /** Returns the body without copying it. */
    public byte[] body() {
        return body;
    }

    /** Encodes a whole frame into a new array. */
    public static byte[] encode(FrameKind kind, long id, MessageLite header, byte[] body) {
        int headerLength = header.getSerializedSize();
        byte[] frame = new byte[Math.addExact(FramePrefix.BYTES + headerLength, body.length)];
        new FramePrefix(kind, headerLength, body.length, id).write(ByteBuffer.wrap(frame));
        try {
            header.writeTo(CodedOutputStream.newInstance(frame, FramePrefix.BYTES, headerLength));
        } catch (IOException e) {
            throw new UncheckedIOException("the header exceeds its computed size", e);
        }
        System.arraycopy(body, 0, frame, FramePrefix.BYTES + headerLength, body.length);
        return frame;
    }

    /**
     * Consumes the next frame from a big-endian buffer. If the frame is incomplete, returns null
     * and consumes nothing. Checks the lengths against the limits before allocating.
     */
    public static @Nullable Frame decode(ByteBuffer in, FrameLimits limits) throws FrameException {
        int start = in.position();
        if (in.remaining() < FramePrefix.BYTES) {
            if (in.remaining() >= Integer.BYTES) {
                FramePrefix.kind(in.getInt(start));
            }
            return null;
        }
        FramePrefix prefix = FramePrefix.read(in, limits);
        if (in.remaining() < prefix.rest()) {
            in.position(start);
            return null;
        }
        byte[] header = new byte[prefix.headerLength()];
        byte[] body = prefix.bodyLength() == 0 ? EMPTY : new byte[prefix.bodyLength()];
        in.get(header).get(body);
        return new Frame(prefix, header, body);
    }
}
