package io.raftd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.raftd.protocol.Frame;
import io.raftd.raft.model.Message;

import org.jspecify.annotations.Nullable;

/**
 * Encodes {@link Frame}s and Raft {@link Message}s into bytes. The bytes are buffered until the
 * next flush, so each iteration of the event loop needs only one write per connection. Callers
 * should pass Netty's void promise. A write with any other promise ends the buffering early: the
 * buffered bytes go to the next handler at once.
 */
final class FrameEncoder extends ChannelOutboundHandlerAdapter {
    private static final int INITIAL = 16 << 10;
    private static final int GATHERED = 256 << 10;

    private @Nullable ByteBuf gathered;

    @Override
    public void write(ChannelHandlerContext ctx, Object msg, ChannelPromise promise) {
        switch (msg) {
            case Frame frame -> FrameBuffers.write(space(ctx, FrameBuffers.length(frame)), frame);
            case Message message -> {
                MessageCodec.Encoded encoded = MessageCodec.encode(message);
                encoded.write(space(ctx, encoded.length()));
            }
            case MessageCodec.Encoded encoded -> encoded.write(space(ctx, encoded.length()));
            default -> {
                ctx.write(msg, promise);
                return;
            }
        }
        if (!promise.isVoid()) {
            passOn(ctx, promise);
        }
    }

    private ByteBuf space(ChannelHandlerContext ctx, int bytes) {
        ByteBuf b = gathered;
        if (b != null && b.readableBytes() + bytes > GATHERED) {
            passOn(ctx, ctx.voidPromise());
            b = null;
        }
        if (b == null) {
            b = ctx.alloc().ioBuffer(Math.max(INITIAL, bytes));
            gathered = b;
        }
        return b;
    }

    private void passOn(ChannelHandlerContext ctx, ChannelPromise promise) {
        ByteBuf b = gathered;
        if (b != null) {
            gathered = null;
            ctx.write(b, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        passOn(ctx, ctx.voidPromise());
        ctx.flush();
    }

    /** Returns the bytes that the next flush will send, or null if there are none. */
    @Nullable
    ByteBuf gathered() {
        return gathered;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
    }
}
