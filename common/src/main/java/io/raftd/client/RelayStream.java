package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Refused;
import io.raftd.tls.HostNames;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * A connection to one member that another member, the relay, carries. Once the relay has connected
 * to the target, it copies bytes in both directions. The client's handshake and its TLS session end
 * at the target, which therefore sees the client's own certificate.
 */
final class RelayStream implements ByteStream {
    /** The relay works, but cannot connect to the target. */
    static final class TargetUnreachable extends ConnectException {
        private static final long serialVersionUID = 1;

        TargetUnreachable(String cause) {
            super(cause);
        }
    }

    private final ByteStream relay;
    private final ClientEngine engine;
    private final Endpoint target;
    private final ByteBuffer hello;
    private final ByteBuffer answer = ByteBuffer.allocate(FrameLimits.MAX_FIRST_FRAME);
    private boolean connected;
    private boolean accepted;

    /** The relay gets the login of the client's own HELLO. */
    RelayStream(ByteStream relay, ClientEngine engine, Endpoint target) {
        this.relay = relay;
        this.engine = engine;
        this.target = target;
        Hello request = engine.hello.toBuilder()
                .setPurpose(Hello.Purpose.RELAY)
                .setCluster(engine.routes().cluster())
                .setRelayTo(target.toString())
                .build();
        hello = ByteBuffer.wrap(Frame.encode(FrameKind.HELLO, 0, request, Frame.EMPTY));
    }

    @Override
    public boolean connect() throws IOException {
        connected = connected || relay.connect();
        if (connected && !accepted) {
            engine.checkHello(relay);
            relay.write(hello);
            accepted = readAnswer();
        }
        return accepted;
    }

    /** The target is silent until the client speaks, so nothing follows the relay's answer. */
    private boolean readAnswer() throws IOException {
        if (relay.read(answer) < 0) {
            throw new EOFException("connection closed by the relay");
        }
        Frame frame = Frame.decode(answer.duplicate().flip(), FrameLimits.FIRST);
        if (frame == null || frame.kind() == FrameKind.WELCOME) {
            return frame != null;
        }
        Refused refused = Refused.parseFrom(frame.header());
        // The steps of a refusal concern the relay, and would mislead as advice about the target.
        throw refused.getCode() == ErrorCode.UNREACHABLE.number()
                ? new TargetUnreachable(refused.getMessage())
                : new IOException(WireAdvice.of(refused).summary());
    }

    /** The relay resolves the target's name, so only a name that cannot lead elsewhere counts. */
    @Override
    public boolean isLoopback() {
        InetAddress address = HostNames.ipAddress(target.host());
        return relay.isLoopback()
                && (address == null
                        ? target.host().equalsIgnoreCase("localhost")
                        : address.isLoopbackAddress());
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        return relay.read(to);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return relay.write(from);
    }

    @Override
    public void flush() throws IOException {
        relay.flush();
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
