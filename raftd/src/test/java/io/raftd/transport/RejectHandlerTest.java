package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.text.Advice;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link RejectHandler} does not bypass the channel's byte-level handlers, such as TLS,
 * when it sends a REFUSED frame.
 */
class RejectHandlerTest {
    /** Stands in for TLS by inverting every outgoing byte. */
    private static final class Cipher extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext ctx, Object msg, ChannelPromise promise) {
            ByteBuf plain = (ByteBuf) msg;
            for (int i = plain.readerIndex(); i < plain.writerIndex(); i++) {
                plain.setByte(i, ~plain.getByte(i));
            }
            ctx.write(plain, promise);
        }
    }

    @Test
    void refusalIsEncrypted() {
        RejectHandler rejectHandler = new RejectHandler();
        EmbeddedChannel channel = new EmbeddedChannel(
                new Cipher(),
                new FrameDecoder(FrameLimits.PEER, new ByteBudget(1 << 20)),
                new FrameEncoder(),
                rejectHandler);
        rejectHandler.refuse(channel, ErrorCode.INVALID, Advice.of("no"));
        ByteBuf sent = channel.readOutbound();
        assertThat(~sent.getInt(0)).isEqualTo(prefixOf(FrameKind.REFUSED));
        sent.release();
        channel.finishAndReleaseAll();
    }

    private static int prefixOf(FrameKind kind) {
        return Frame.of(kind, 0, Frame.EMPTY, Frame.EMPTY).prefix().word();
    }
}
