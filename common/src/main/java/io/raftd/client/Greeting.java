package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Welcome;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One attempt at a handshake: connects a stream, sends HELLO, and waits for the first frame. */
final class Greeting {
    static final FrameLimits LIMITS = new FrameLimits(64 << 10, 0);

    /** How far an attempt has come. A later constant is a better result. */
    enum State {
        PENDING,
        FAILED,
        REFUSED,
        WITHOUT_CLUSTER,
        IN_CLUSTER
    }

    final Endpoint address;
    final ByteStream stream;

    private final ClientEngine engine;
    private final ByteBuffer hello;
    private ByteBuffer in = ByteBuffer.allocate(NodeConnection.BUFFER);
    private boolean connected;
    private State state = State.PENDING;
    private @Nullable IOException failure;

    Greeting(Endpoint address, ByteStream stream, ClientEngine engine) {
        this.engine = engine;
        this.address = address;
        this.stream = stream;
        this.hello = ByteBuffer.wrap(Frame.encode(FrameKind.HELLO, 0, engine.hello, Frame.EMPTY));
    }

    State state() {
        return state;
    }

    /** Returns the buffer with all that has arrived, or throws the error that ended the attempt. */
    ByteBuffer received() throws IOException {
        if (failure != null) {
            throw failure;
        }
        return in;
    }

    /** Does what is possible without waiting. */
    void advance() {
        if (isOver()) {
            return;
        }
        try {
            connected = connected || stream.connect();
            if (connected) {
                if (hello.hasRemaining()) {
                    engine.checkHello(stream);
                    stream.write(hello);
                } else {
                    stream.flush();
                }
                read();
            }
        } catch (IOException e) {
            failure = e;
            state = State.FAILED;
        }
    }

    boolean isOver() {
        return state == State.FAILED || state == State.REFUSED;
    }

    private void read() throws IOException {
        do {
            if (!in.hasRemaining()) {
                in = ByteBuffer.allocate(in.capacity() * 2).put(in.flip());
            }
            if (stream.read(in) < 0) {
                throw new EOFException("connection closed by the node");
            }
            if (in.position() > 4 * LIMITS.maxHeader()) {
                throw new IOException("the node sent too much data during the handshake");
            }
            Frame first = Frame.decode(in.duplicate().flip(), LIMITS);
            state = first == null ? State.PENDING : judge(first);
        } while (!in.hasRemaining());
    }

    private static State judge(Frame first) throws IOException {
        if (first.kind() != FrameKind.WELCOME) {
            return State.REFUSED;
        }
        return Welcome.parseFrom(first.header()).getCluster().isEmpty()
                ? State.WITHOUT_CLUSTER
                : State.IN_CLUSTER;
    }
}
