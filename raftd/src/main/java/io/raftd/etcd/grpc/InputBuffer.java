package io.raftd.etcd.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Keeps the received bytes of a call that could not be decoded yet. */
public final class InputBuffer {
    private ByteBuf kept = Unpooled.EMPTY_BUFFER;

    /**
     * Returns the kept bytes followed by {@code data}. Read from the result, and pass it to
     * {@link #keep}.
     */
    public ByteBuf with(ByteBuf data) {
        return kept.isReadable() ? kept.writeBytes(data) : data;
    }

    /** Keeps the unread bytes of a buffer. They are on the heap, and need no release. */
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
