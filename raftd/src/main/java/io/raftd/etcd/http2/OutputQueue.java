package io.raftd.etcd.http2;

import io.netty.buffer.ByteBuf;

import java.util.ArrayDeque;
import java.util.function.LongConsumer;

/** Queues the outgoing bytes of one call until the other side is ready to receive them. */
public final class OutputQueue {
    private final ArrayDeque<ByteBuf> buffers = new ArrayDeque<>(2);
    private final LongConsumer onChange;
    private long bytes;

    /**
     * Creates a queue. Whenever its size changes, {@code onChange} receives the difference in
     * bytes.
     */
    public OutputQueue(LongConsumer onChange) {
        this.onChange = onChange;
    }

    public long bytes() {
        return bytes;
    }

    public boolean isEmpty() {
        return bytes == 0;
    }

    /** Appends a buffer that is not empty. The queue will release the buffer. */
    public void add(ByteBuf buffer) {
        buffers.add(buffer);
        changed(buffer.readableBytes());
    }

    /** Removes the first {@code count} bytes and writes them to {@code out}. */
    public void moveTo(ByteBuf out, int count) {
        for (int left = count; left > 0; ) {
            ByteBuf first = buffers.element();
            int part = Math.min(left, first.readableBytes());
            out.writeBytes(first, part);
            left -= part;
            if (!first.isReadable()) {
                buffers.remove().release();
            }
        }
        changed(-count);
    }

    public void clear() {
        while (!buffers.isEmpty()) {
            buffers.remove().release();
        }
        changed(-bytes);
    }

    private void changed(long difference) {
        bytes += difference;
        onChange.accept(difference);
    }
}
