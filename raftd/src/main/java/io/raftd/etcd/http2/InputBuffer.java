package io.raftd.etcd.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Buffers the input of one call. It keeps the received bytes that have not been decoded yet, such
 * as the start of an incomplete message.
 */
public final class InputBuffer {
    private ByteBuf kept = Unpooled.EMPTY_BUFFER;

    /**
     * Returns the kept bytes followed by {@code data}. Read from the returned buffer, and then pass
     * that buffer to {@link #keep}.
     */
    public ByteBuf with(ByteBuf data) {
        if (!kept.isReadable()) {
            return data;
        }
        if (!kept.isWritable(data.readableBytes())) {
            // Netty grows a large buffer by only 4 MiB, which would take quadratic time.
            kept.ensureWritable(Math.min(kept.readableBytes() / 2, kept.maxWritableBytes()));
        }
        return kept.writeBytes(data);
    }

    /**
     * Keeps the unread bytes of a buffer. The kept bytes are on the heap, so they need not be
     * released.
     */
    @SuppressWarnings("ReferenceEquality")
    public void keep(ByteBuf rest) {
        if (!rest.isReadable()) {
            clear();
        } else if (rest == kept) {
            kept.discardSomeReadBytes();
        } else {
            kept = Unpooled.buffer(rest.readableBytes()).writeBytes(rest);
        }
    }

    public void clear() {
        kept = Unpooled.EMPTY_BUFFER;
    }

    /** Returns the memory in use, which is 0 if no bytes are kept. */
    public int capacity() {
        return kept.capacity();
    }
}
