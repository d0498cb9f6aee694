package io.raftd.client;

import com.google.protobuf.MessageLite;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.OldestRelease;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.tls.TlsException;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client connection to a node. In the handshake, the client sends HELLO and the node answers
 * with WELCOME. The connection buffers outgoing frames, and passes incoming frames and failures to
 * its {@link RequestPipeline}. Times are System.nanoTime values.
 */
final class NodeConnection {
    static final int BUFFER = 16 << 10;

    /** No node accepts a request with more bytes than this. */
    private static final int LARGEST_REQUEST = 16 << 20;

    final Endpoint endpoint;

    private final RequestPipeline pipeline;
    private final ClientEngine engine;
    private final AddressRace race;
    private final long dialTimeout;
    private final long createdAt;
    private final long earlierHandshakeTime;

    /** Null until a node has answered the HELLO. */
    private @Nullable ByteStream stream;

    private boolean closed;
    private @Nullable Welcome welcome;
    private ByteBuffer in = ByteBuffer.allocate(0);
    private ByteBuffer out = ByteBuffer.allocate(BUFFER);
    private long written;
    private long lastAnswerAt = Long.MIN_VALUE;
    private long silentSince = Long.MAX_VALUE;

    NodeConnection(Endpoint endpoint, RequestPipeline pipeline, ClientEngine engine) {
        this.endpoint = endpoint;
        this.pipeline = pipeline;
        dialTimeout = engine.dialTimeout;
        createdAt = engine.nanoTime();
        this.engine = engine;
        earlierHandshakeTime = engine.handshakeTime;
        race = new AddressRace(engine, engine.routes().peer(endpoint), this);
        engine.handshakeTime += engine.nanoTime() - createdAt;
    }

    /** Returns the node's first WELCOME, or null if it has not arrived yet. */
    @Nullable
    Welcome welcome() {
        return welcome;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns the node's limit for a key and its value together, in bytes. */
    int maxRequest() {
        int max = welcome == null ? 0 : welcome.getMaxRequestBytes();
        return max > 0 && max < LARGEST_REQUEST ? max : LARGEST_REQUEST;
    }

    /** Returns whether a request of this size is within the node's limits. */
    boolean accepts(MessageLite header, byte[] body) {
        FrameLimits limits = FrameLimits.request(maxRequest());
        return header.getSerializedSize() <= limits.maxHeader() && body.length <= limits.maxBody();
    }

    /** Returns whether a password may be sent over this open connection. */
    boolean mayCarryPassword() {
        return engine.mayCarryPassword(Objects.requireNonNull(stream));
    }

    /** Returns the number of bytes written to the stream so far. */
    long written() {
        return written;
    }

    /** Queues a frame for the next flush. Returns the stream offset at which the frame ends. */
    long send(FrameKind kind, long id, MessageLite header, byte[] body) {
        FramePrefix prefix = new FramePrefix(kind, header.getSerializedSize(), body.length, id);
        int needed = Math.addExact(out.position(), FramePrefix.BYTES + prefix.rest());
        if (needed > out.capacity()) {
            out = ByteBuffer.allocate(Math.max(needed, out.capacity() * 2)).put(out.flip());
        }
        prefix.write(out);
        return written + out.put(header.toByteArray()).put(body).position();
    }

    /** Continues connecting if necessary, and writes as many queued bytes as the stream accepts. */
    void flush() {
        try {
            if (stream == null) {
                greet();
            } else if (out.position() > 0) {
                written += stream.write(out.flip());
                out.compact();
            } else {
                stream.flush();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void greet() throws IOException {
        long start = engine.nanoTime();
        Greeting answered = closed ? null : race.advance();
        engine.handshakeTime += engine.nanoTime() - start;
        if (answered != null) {
            in = answered.received();
            stream = answered.stream;
            decode(engine.nanoTime());
        }
    }

    /** Reads the available bytes and handles each complete frame. */
    void read(long now) {
        try {
            if (stream == null) {
                greet();
                return;
            }
            boolean more = true;
            while (more && !closed) {
                if (stream.read(in) < 0) {
                    throw new EOFException("connection closed by the node");
                }
                more = !in.hasRemaining();
                decode(now);
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void decode(long now) throws IOException {
        in.flip();
        while (!closed) {
            Frame frame = Frame.decode(in, welcome == null ? Greeting.LIMITS : FrameLimits.ANSWER);
            if (frame == null) {
                break;
            }
            handle(frame, now);
        }
        in.compact();
        if (!in.hasRemaining()) {
            in = ByteBuffer.allocate(in.capacity() * 2).put(in.flip());
        }
    }

    private void handle(Frame frame, long now) throws IOException {
        if (frame.kind() == FrameKind.REFUSED) {
            Refused refused = Refused.parseFrom(frame.header());
            ErrorCode code = ErrorCode.of(refused.getCode());
            fail(
                    code == null ? ErrorCode.MISMATCH : code,
                    cause(WireAdvice.of(refused), "refused"));
            if (code == ErrorCode.DENIED
                    && welcome == null
                    && !engine.hello.getUser().isEmpty()) {
                engine.routes().loginRefused(endpoint, now);
            }
        } else if (frame.kind() == FrameKind.WELCOME && welcome == null) {
            open(Welcome.parseFrom(frame.header()), now);
        } else if (frame.kind() == FrameKind.WELCOME) {
            pipeline.membersChanged(endpoint, Welcome.parseFrom(frame.header()));
        } else if (frame.kind() == FrameKind.RESPONSE && welcome != null) {
            Response response = Response.parseFrom(frame.header());
            lastAnswerAt = now;
            silentSince = Long.MAX_VALUE;
            pipeline.answered(this, frame.id(), response, frame.body(), now);
        } else {
            throw new IOException("the node sent an unexpected " + frame.kind());
        }
    }

    private void open(Welcome first, long now) {
        Advice tooOld = OldestRelease.refusal(first.getNode(), first.getVersion());
        if (tooOld != null) {
            fail(ErrorCode.MISMATCH, tooOld);
            engine.routes().peer(endpoint).tooOld = true;
        } else {
            welcome = first;
            pipeline.opened(endpoint, first, now);
        }
    }

    /** Returns the time of the handshake's next timer, or Long.MAX_VALUE if it is complete. */
    long wakeAt() {
        return welcome == null ? Math.min(dialDeadline(), race.wakeAt()) : Long.MAX_VALUE;
    }

    private long dialDeadline() {
        return createdAt + dialTimeout + engine.handshakeTime - earlierHandshakeTime;
    }

    /** Fails the connection if the WELCOME is overdue. */
    void checkDialTimeout(long now) {
        if (welcome != null || now < dialDeadline()) {
            return;
        }
        IOException known = race.failure();
        if (known != null) {
            fail(known);
        } else {
            timeOut("no answer within "
                    + Phrases.duration(TimeUnit.NANOSECONDS.toMillis(dialTimeout)));
        }
    }

    long lastAnswerAt() {
        return lastAnswerAt;
    }

    /** Records that the client has given up on an unanswered request sent at {@code sentAt}. */
    void abandoned(long sentAt) {
        if (sentAt >= lastAnswerAt) {
            silentSince = Math.min(silentSince, sentAt);
        }
    }

    /**
     * Returns whether the node has been silent since {@code time} or earlier. A silence is recorded
     * when the client {@linkplain #abandoned abandons} an unanswered request. The silence starts at
     * the time when that request was sent, and ends with any answer.
     */
    boolean isSilentSince(long time) {
        return silentSince <= time;
    }

    private void fail(IOException e) {
        if (e instanceof TlsException tls) {
            fail(ErrorCode.DENIED, cause(tls.advice(), "refused"));
            if (!engine.usesTls()) {
                // The client has withheld its password, and would do so again.
                engine.routes().loginRefused(endpoint, engine.nanoTime());
            }
        } else {
            Advice error = Advice.of(Objects.requireNonNullElse(e.getMessage(), ""));
            fail(ErrorCode.UNREACHABLE, cause(error, e.getClass().getSimpleName()));
        }
    }

    /** Closes the connection and reports the failure to the pipeline. */
    void fail(ErrorCode code, Advice cause) {
        close();
        pipeline.failed(this, code, cause);
    }

    /** Works like {@link #fail(ErrorCode, Advice)} for a node that has fallen silent. */
    void timeOut(String cause) {
        fail(ErrorCode.UNREACHABLE, Advice.of(cause));
        pipeline.timedOut(endpoint);
    }

    /** Makes a message fit into a sentence. */
    private static Advice cause(Advice advice, String fallback) {
        String text = advice.problem();
        return advice.about(
                text.isEmpty()
                        ? fallback
                        : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1));
    }

    /** Closes the connection without reporting a failure. */
    void close() {
        closed = true;
        pipeline.remove(this);
        try {
            race.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
