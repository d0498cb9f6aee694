package io.raftd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;

import java.util.List;

/**
 * Decodes a connection's bytes into {@link Frame}s. A frame is allocated only after all of its
 * bytes have arrived, so a bogus length field cannot exhaust memory. If the other side speaks a
 * different protocol, its input is rejected after the first four bytes. The header and body are
 * copied out of Netty's buffers only once.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    /** The event sent to later handlers when bytes arrive but their frame is still incomplete. */
    static final Object UNFINISHED = "a frame is still coming in";

    /**
     * An incomplete frame counts against the memory budget once this many of its bytes have
     * arrived.
     */
    private static final int SMALL = 64 << 10;

    private FrameLimits limits;
    private ByteBudget budget;
    private int charged;

    /**
     * Creates a decoder. {@code budget} limits the total size of incomplete frames, and may be
     * shared with other connections.
     */
    FrameDecoder(FrameLimits limits, ByteBudget budget) {
        this.limits = limits;
        this.budget = budget;
    }

    /**
     * Sets the limits and budget for later frames. Called when the handshake has identified the
     * sender.
     */
    void admit(FrameLimits nextLimits, ByteBudget nextBudget) {
        limits = nextLimits;
        budget.take(-charged);
        charged = 0;
        budget = nextBudget;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws FrameException {
        int at = in.readerIndex();
        int readable = in.readableBytes();
        if (readable < FramePrefix.BYTES) {
            if (readable >= Integer.BYTES) {
                FramePrefix.of(in.getInt(at), 0, 0, 0, limits);
            }
            charge(0);
            return;
        }
        FramePrefix prefix = FramePrefix.of(
                in.getInt(at), in.getInt(at + 4), in.getInt(at + 8), in.getLong(at + 12), limits);
        if (readable < FramePrefix.BYTES + prefix.rest()) {
            charge(readable < SMALL ? 0 : readable);
            ctx.fireUserEventTriggered(UNFINISHED);
            return;
        }
        charge(0);
        in.skipBytes(FramePrefix.BYTES);
        byte[] header = new byte[prefix.headerLength()];
        in.readBytes(header);
        byte[] body = prefix.bodyLength() == 0 ? Frame.EMPTY : new byte[prefix.bodyLength()];
        in.readBytes(body);
        out.add(new Frame(prefix, header, body));
    }

    private void charge(int bytes) throws FrameException {
        if (!budget.take(bytes - charged)) {
            throw new FrameException(
                    ErrorCode.BUSY, "too many bytes of unfinished frames are buffered");
        }
        charged = bytes;
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        budget.take(-charged);
        charged = 0;
    }
}
