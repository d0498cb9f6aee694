package io.raftd.etcd.http2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The client's or the server's end of an HTTP/2 connection. Netty parses the frames and compresses
 * the headers. This class tracks the open streams, and sends their data in turn, as far as the
 * peer's flow-control windows allow. Stream priorities are ignored. Use this class only on the
 * event loop.
 */
public final class Http2Link extends ByteToMessageDecoder {
    /**
     * The limit for the headers of one stream. Netty buffers a quarter more, and beyond that ends
     * the connection, because compressed headers cannot be skipped.
     */
    public static final int MAX_HEADER_BYTES = 32 << 10;

    static final int STREAM_WINDOW = 1 << 20;

    private static final int CONNECTION_WINDOW = 16 << 20;

    /**
     * A server stops reading when this many bytes are waiting to be written to the socket. DATA
     * frames alone never reach this limit, but the answers to pings and to refused calls can reach
     * it.
     */
    private static final int MAX_UNWRITTEN = 192 << 10;

    /** Limits how many refused or reset streams can pile up between two flushes. */
    private static final int MAX_SCHEDULED = 256;

    /** The server or client that uses a link. */
    public interface Owner {
        /** Asks for a call of {@link Http2Link#flush} after the event loop's current task. */
        void requestFlush();

        /** Reports the peer's first settings, which show that the peer speaks HTTP/2. */
        void onReady();

        /** Tells a server of a new stream, which the server must {@link Http2Link#open}. */
        default void onStream(int id, Http2Headers headers) {}

        /** Works like {@link #onStream} for headers that exceed {@link #MAX_HEADER_BYTES}. */
        default void onOversizedStream(int id) {}

        /** Reports that the peer accepts no more streams. The reason may be empty. */
        default void onGoAway(String reason) {}
    }

    final Http2Writer writer;

    private final Channel channel;
    private final boolean server;
    private final Owner owner;
    private final DefaultHttp2FrameReader reader =
            new DefaultHttp2FrameReader(new DefaultHttp2HeadersDecoder(true, MAX_HEADER_BYTES));
    private final Inbound inbound = new Inbound();
    private final Map<Integer, LinkStream> streams = new HashMap<>();
    private final ArrayDeque<LinkStream> scheduled = new ArrayDeque<>();

    /** The streams that wait for the connection's window or for the socket. */
    private final Set<LinkStream> blocked = new LinkedHashSet<>();

    private long window = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private long initialWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private boolean initialWindowGrew;
    private int unacknowledged;

    /** The highest id of a stream that the client has started. */
    private int lastStarted;

    /** The highest id of a stream that the server has admitted. */
    private int lastAdmitted;

    /**
     * The highest id of a stream that this end has reset. Frames for closed streams up to this id
     * are dropped, because the peer may have sent them before it learned of a reset.
     */
    private int lastReset;

    private boolean awaitsPreface;
    private boolean ready;
    private boolean goingAway;
    private boolean flushing;

    public Http2Link(Channel channel, boolean server, Owner owner) {
        this.channel = channel;
        this.server = server;
        this.owner = owner;
        writer = new Http2Writer(channel, () -> {
            if (!flushing) {
                owner.requestFlush();
            }
        });
        awaitsPreface = server;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        Http2Settings settings = new Http2Settings()
                .initialWindowSize(STREAM_WINDOW)
                .maxHeaderListSize(MAX_HEADER_BYTES);
        if (!server) {
            ctx.write(Http2CodecUtil.connectionPrefaceBuf());
            settings.pushEnabled(false);
        }
        writer.settings(settings);
        writer.windowUpdate(0, CONNECTION_WINDOW - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        List.copyOf(streams.values()).forEach(LinkStream::close);
        reader.close();
        writer.close();
    }

    public LinkStream open(int id, OutputQueue output, LinkStream.Receiver receiver) {
        LinkStream stream = new LinkStream(this, id, output, receiver);
        streams.put(id, stream);
        lastStarted = id;
        return stream;
    }

    /** Tells the client to start its further calls elsewhere. The open streams continue. */
    public void goAway() {
        if (!goingAway) {
            goingAway = true;
            writer.goAway(lastAdmitted, Http2Error.NO_ERROR);
        }
    }

    /** Sends as much of the queued output as the windows and the socket allow. */
    public void flush() {
        if (!channel.isActive()) {
            return;
        }
        flushing = true;
        if (initialWindowGrew) {
            initialWindowGrew = false;
            streams.values().forEach(this::schedule);
        }
        writeScheduled();
        while (!blocked.isEmpty() && window > 0 && channel.isWritable()) {
            LinkStream stream = blocked.iterator().next();
            blocked.remove(stream);
            writeFrame(stream);
        }
        writer.flush();
        flushing = false;
        updateAutoRead();
    }

    private void writeScheduled() {
        while (!scheduled.isEmpty()) {
            LinkStream stream = scheduled.remove();
            stream.scheduled = false;
            writeFrame(stream);
        }
    }

    private void writeFrame(LinkStream stream) {
        long shared = channel.isWritable() ? Math.min(window, Http2Writer.MAX_PAYLOAD) : 0;
        window -= stream.write(Math.min(shared, initialWindow + stream.credit));
        if (stream.hasData() && initialWindow + stream.credit > 0) {
            blocked.add(stream);
        }
    }

    void schedule(LinkStream stream) {
        if (!stream.scheduled) {
            stream.scheduled = true;
            scheduled.add(stream);
            owner.requestFlush();
        }
    }

    void remove(LinkStream stream) {
        streams.remove(stream.id);
        if (!blocked.isEmpty()) {
            blocked.remove(stream);
        }
    }

    /** Resets a stream, and closes it if it is open. */
    void reset(int id, Http2Error error) {
        writer.reset(id, error);
        lastReset = Math.max(lastReset, id);
        LinkStream stream = streams.get(id);
        if (stream != null) {
            stream.close();
        }
    }

    private void updateAutoRead() {
        boolean read = !server || channel.bytesBeforeWritable() < MAX_UNWRITTEN;
        if (channel.config().isAutoRead() != read) {
            channel.config().setAutoRead(read);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        owner.requestFlush();
        ctx.fireChannelWritabilityChanged();
    }

    /**
     * Overrides the inherited method, which would request more input even while reading is paused.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        discardSomeReadBytes();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (!channel.isActive()) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            if (!awaitsPreface || readPreface(in)) {
                reader.readFrame(ctx, in, inbound);
            }
            updateAutoRead();
        } catch (Http2Exception.StreamException e) {
            failStream(e);
            updateAutoRead();
        } catch (Http2Exception e) {
            in.skipBytes(in.readableBytes());
            writer.goAway(lastAdmitted, e.error());
            writer.flush();
            ctx.fireExceptionCaught(new IOException("invalid HTTP/2: " + e.getMessage(), e));
        }
    }

    private void failStream(Http2Exception.StreamException failure) {
        int id = failure.streamId();
        if (!isNew(id)) {
            reset(id, failure.error());
        } else if (admit(id)) {
            if (ready && failure instanceof Http2Exception.HeaderListSizeException) {
                owner.onOversizedStream(id);
            } else {
                reset(id, failure.error());
            }
        }
    }

    private boolean isNew(int id) {
        return server && id > lastStarted && id % 2 == 1;
    }

    /** Records a new stream. Resets it and returns false if the server is going away. */
    private boolean admit(int id) {
        lastStarted = id;
        if (goingAway) {
            reset(id, Http2Error.REFUSED_STREAM);
            return false;
        }
        lastAdmitted = id;
        if (scheduled.size() >= MAX_SCHEDULED) {
            writeScheduled();
        }
        return true;
    }

    /** Returns the stream that a frame names, or null if it is closed. */
    private @Nullable LinkStream started(int id) throws Http2Exception {
        require(
                id <= lastStarted && id % 2 == 1,
                "a frame refers to a stream that has not started");
        return streams.get(id);
    }

    /**
     * Returns the stream for a DATA or HEADERS frame, or null if the frame must be dropped. Such a
     * frame is an error after the peer has ended the stream (RFC 9113, section 5.1).
     */
    private @Nullable LinkStream receiving(int id) throws Http2Exception {
        LinkStream stream = started(id);
        if (stream == null ? id > lastReset : stream.inputEnded) {
            reset(id, Http2Error.STREAM_CLOSED);
            return null;
        }
        return stream;
    }

    private boolean readPreface(ByteBuf in) throws Http2Exception {
        ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
        if (in.readableBytes() < preface.readableBytes()) {
            return false;
        }
        require(
                in.readSlice(preface.readableBytes()).equals(preface),
                "invalid connection preface");
        awaitsPreface = false;
        return true;
    }

    private static void require(boolean condition, String problem) throws Http2Exception {
        if (!condition) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, problem);
        }
    }

    private static void checkWindow(long size) throws Http2Exception {
        if (size < 0 || size > Integer.MAX_VALUE) {
            throw new Http2Exception(
                    Http2Error.FLOW_CONTROL_ERROR, "a window has " + size + " bytes");
        }
    }

    /** Handles the peer's frames. */
    private final class Inbound extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext ctx, int id, Http2Headers headers, int padding, boolean last)
                throws Http2Exception {
            require(ready, "the first frame is not SETTINGS");
            require(id % 2 == 1, "invalid stream id: it must be odd");
            if (isNew(id)) {
                if (admit(id)) {
                    owner.onStream(id, headers);
                    if (last) {
                        onDataRead(ctx, id, Unpooled.EMPTY_BUFFER, 0, true);
                    }
                }
                return;
            }
            // After its first headers, a request can only have trailers.
            boolean misplaced = server && (!last || headers.method() != null);
            require(!misplaced || streams.containsKey(id), "the id of a new stream is too low");
            LinkStream stream = receiving(id);
            if (stream != null && misplaced) {
                stream.reset(Http2Error.PROTOCOL_ERROR);
            } else if (stream != null) {
                stream.inputEnded = last;
                stream.receiver.onHeaders(headers, last);
            }
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext ctx,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last)
                throws Http2Exception {
            onHeadersRead(ctx, id, headers, padding, last);
        }

        @Override
        public int onDataRead(
                ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean last)
                throws Http2Exception {
            int bytes = data.readableBytes() + padding;
            unacknowledged += bytes;
            if (unacknowledged >= CONNECTION_WINDOW / 2) {
                writer.windowUpdate(0, unacknowledged);
                unacknowledged = 0;
            }
            LinkStream stream = receiving(id);
            if (stream != null) {
                stream.unacknowledged += bytes;
                checkWindow((long) STREAM_WINDOW - stream.unacknowledged);
                stream.inputEnded = last;
                stream.receiver.onData(data, last);
            }
            return bytes;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext ctx, int id, long error)
                throws Http2Exception {
            LinkStream stream = started(id);
            if (stream != null) {
                stream.close();
            }
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
            Integer size = settings.initialWindowSize();
            if (size != null) {
                initialWindowGrew |= size > initialWindow;
                initialWindow = size;
            }
            Long table = settings.headerTableSize();
            if (table != null) {
                writer.limitHeaderTable(table);
            }
            writer.settingsAck();
            if (!ready) {
                ready = true;
                owner.onReady();
            }
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext ctx, int id, int bytes)
                throws Http2Exception {
            LinkStream stream = id == 0 ? null : started(id);
            if (id == 0) {
                window += bytes;
                checkWindow(window);
                owner.requestFlush();
            } else if (stream != null) {
                stream.credit += bytes;
                // A smaller initial window can make the window of a stream negative.
                checkWindow(Math.max(0, initialWindow + stream.credit));
                schedule(stream);
            }
        }

        @Override
        public void onPingRead(ChannelHandlerContext ctx, long data) {
            writer.pingAck(data);
        }

        @Override
        public void onPushPromiseRead(
                ChannelHandlerContext ctx, int id, int promised, Http2Headers headers, int padding)
                throws Http2Exception {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "server push is disabled");
        }

        @Override
        public void onGoAwayRead(ChannelHandlerContext ctx, int last, long error, ByteBuf reason) {
            owner.onGoAway(reason.toString(UTF_8));
        }
    }
}
