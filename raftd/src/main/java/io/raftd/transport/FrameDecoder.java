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
import org.jspecify.annotations.Nullable;

/**
 * Decodes a connection's bytes into {@link Frame}s. A frame is allocated only after all of its
 * bytes have arrived, so a bogus length field cannot exhaust memory. If the other side speaks a
 * different protocol, its input is rejected after the first four bytes. The header and body are
 * copied out of Netty's buffers only once.
 *
 * <p>A member is trusted with its lengths ({@link #fillBodies}). Its bodies are allocated when they
 * begin, and filled from each read, so Netty need not gather them first.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    /** The event sent to later handlers when bytes arrive but their frame is still incomplete. */
    static final Object UNFINISHED = "a frame is still coming in";

    /**
     * An incomplete frame counts against the memory budget once this many of its bytes have
     * arrived.
     */
    private static final int SMALL = 64 << 10;

    /**
     * A body that has yet to arrive may take only this fraction of the remaining budget, so that a
     * member that stalls does not get the frames of others refused.
     */
    private static final int ADVANCE_DIVISOR = 16;

    private FrameLimits limits;
    private ByteBudget budget;
    private int charged;
    private boolean fillsBodies;

    /** The frame whose body is arriving, and has {@code filled} bytes so far. */
    private @Nullable Frame unfinished;

    private int filled;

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

    /** Allocates later bodies before they arrive. Call this only for an admitted member. */
    void fillBodies() {
        fillsBodies = true;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws FrameException {
        if (unfinished != null) {
            fill(ctx, unfinished, in, out);
            return;
        }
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
        boolean early = fillsBodies
                && readable >= FramePrefix.BYTES + prefix.headerLength()
                && prefix.rest() <= budget.left() / ADVANCE_DIVISOR;
        if (readable < FramePrefix.BYTES + prefix.rest() && !early) {
            charge(readable < SMALL ? 0 : readable);
            ctx.fireUserEventTriggered(UNFINISHED);
            return;
        }
        in.skipBytes(FramePrefix.BYTES);
        byte[] header = new byte[prefix.headerLength()];
        in.readBytes(header);
        byte[] body = prefix.bodyLength() == 0 ? Frame.EMPTY : new byte[prefix.bodyLength()];
        filled = 0;
        fill(ctx, new Frame(prefix, header, body), in, out);
    }

    private void fill(ChannelHandlerContext ctx, Frame frame, ByteBuf in, List<Object> out)
            throws FrameException {
        byte[] body = frame.body();
        int length = Math.min(in.readableBytes(), body.length - filled);
        in.readBytes(body, filled, length);
        filled += length;
        if (filled < body.length) {
            charge(frame.prefix().rest());
            unfinished = frame;
            ctx.fireUserEventTriggered(UNFINISHED);
        } else {
            charge(0);
            unfinished = null;
            out.add(frame);
        }
    }

    private void charge(int bytes) throws FrameException {
        if (!budget.take(bytes - charged)) {
            throw new FrameException(
                    ErrorCode.BUSY, "too much data is buffered for incomplete frames");
        }
        charged = bytes;
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        budget.take(-charged);
        charged = 0;
    }
}
