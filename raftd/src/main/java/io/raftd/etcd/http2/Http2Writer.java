package io.raftd.etcd.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;

import org.jspecify.annotations.Nullable;

/**
 * Writes the HTTP/2 frames of one connection into a shared buffer. This class replaces Netty's
 * frame writer, which allocates several buffers and promises for each frame. That cost adds up,
 * because a gRPC call has at least three frames.
 */
final class Http2Writer {
    /** The largest payload that every peer accepts. */
    static final int MAX_PAYLOAD = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private static final int BATCH_BYTES = 48 << 10;
    private static final int INITIAL_BYTES = 2 << 10;

    private final Channel channel;
    private final Runnable onOutput;
    private final DefaultHttp2HeadersEncoder hpack =
            new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true);
    private @Nullable ByteBuf batch;
    private long tableSize = Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE;

    /** Creates a writer that calls {@code onOutput} when it needs a flush. */
    Http2Writer(Channel channel, Runnable onOutput) {
        this.channel = channel;
        this.onOutput = onOutput;
    }

    /**
     * Shrinks the table for header compression. The table never grows, so the peer cannot increase
     * this writer's memory use.
     */
    void limitHeaderTable(long size) {
        tableSize = Math.min(tableSize, size);
    }

    void settings(Http2Settings settings) {
        ByteBuf out = frame(
                settings.size() * Http2CodecUtil.SETTING_ENTRY_LENGTH,
                Http2FrameTypes.SETTINGS,
                0,
                0);
        settings.forEach((key, value) -> out.writeChar(key).writeInt(value.intValue()));
    }

    void settingsAck() {
        frame(0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
    }

    void pingAck(long data) {
        frame(Long.BYTES, Http2FrameTypes.PING, Http2Flags.ACK, 0).writeLong(data);
    }

    void windowUpdate(int stream, int bytes) {
        frame(Integer.BYTES, Http2FrameTypes.WINDOW_UPDATE, 0, stream).writeInt(bytes);
    }

    void reset(int stream, Http2Error error) {
        frame(Integer.BYTES, Http2FrameTypes.RST_STREAM, 0, stream).writeInt((int) error.code());
    }

    void goAway(int lastStream, Http2Error error) {
        frame(2 * Integer.BYTES, Http2FrameTypes.GO_AWAY, 0, 0)
                .writeInt(lastStream)
                .writeInt((int) error.code());
    }

    /** Writes headers, which must fit into one frame. */
    void headers(int stream, Http2Headers headers, boolean last) {
        int flags = Http2Flags.END_HEADERS | (last ? Http2Flags.END_STREAM : 0);
        ByteBuf out = frame(0, Http2FrameTypes.HEADERS, flags, stream);
        int start = out.writerIndex();
        try {
            if (tableSize < hpack.maxHeaderTableSize()) {
                hpack.maxHeaderTableSize(tableSize);
            }
            hpack.encodeHeaders(stream, headers, out);
        } catch (Http2Exception e) {
            throw new IllegalStateException("cannot encode the headers of stream " + stream, e);
        }
        out.setMedium(start - Http2CodecUtil.FRAME_HEADER_LENGTH, out.writerIndex() - start);
    }

    void data(int stream, OutputQueue from, int bytes, boolean last) {
        from.moveTo(
                frame(bytes, Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, stream),
                bytes);
    }

    void flush() {
        writeBatch();
        channel.flush();
    }

    void close() {
        if (batch != null) {
            batch.release();
            batch = null;
        }
        hpack.close();
    }

    private ByteBuf frame(int length, byte type, int flags, int stream) {
        if (batch != null && batch.readableBytes() >= BATCH_BYTES) {
            writeBatch();
        }
        ByteBuf out = batch;
        if (out == null) {
            out = channel.alloc().ioBuffer(INITIAL_BYTES);
            batch = out;
            onOutput.run();
        }
        return out.writeInt(length << Byte.SIZE | type).writeByte(flags).writeInt(stream);
    }

    private void writeBatch() {
        ByteBuf full = batch;
        batch = null;
        if (full != null) {
            channel.write(full, channel.voidPromise());
        }
    }
}
