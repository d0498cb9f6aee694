package io.raftd.transport;

import io.netty.buffer.ByteBuf;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FramePrefix;

/** Writes frames to Netty buffers, and defines the keepalive frame. */
final class FrameBuffers {
    /**
     * An empty frame that proves that the sender is alive. The node that accepted the connection
     * sends the frame back.
     */
    static final Frame KEEPALIVE = Frame.of(FrameKind.MESSAGE, 0, Frame.EMPTY, Frame.EMPTY);

    private FrameBuffers() {}

    /** Returns a keepalive whose echo brings {@code id} back. */
    static Frame keepalive(long id) {
        return Frame.of(FrameKind.MESSAGE, id, Frame.EMPTY, Frame.EMPTY);
    }

    static boolean isKeepalive(Frame frame) {
        return frame.kind() == FrameKind.MESSAGE
                && frame.header().length == 0
                && frame.body().length == 0;
    }

    static int length(Frame frame) {
        return FramePrefix.BYTES + frame.prefix().rest();
    }

    static void write(ByteBuf out, Frame frame) {
        write(out, frame.prefix());
        out.writeBytes(frame.header()).writeBytes(frame.body());
    }

    static void write(ByteBuf out, FramePrefix prefix) {
        out.writeInt(prefix.word())
                .writeInt(prefix.headerLength())
                .writeInt(prefix.bodyLength())
                .writeLong(prefix.id());
    }
}
