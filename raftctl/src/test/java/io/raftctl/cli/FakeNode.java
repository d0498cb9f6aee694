package io.raftctl.cli;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftctl.dashboard.RecordedStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.ScriptedNode;
import io.raftd.text.Advice;
import io.raftd.text.WireText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A member of a {@link FakeCluster}, which supplies its answers. */
public final class FakeNode extends ScriptedNode {
    /** The header and body of a response. */
    public record Answer(Response.Builder response, byte[] body) {
        public static Answer of(Response.Builder response) {
            return new Answer(response, new byte[0]);
        }

        public static Answer failed(ErrorCode code, String message) {
            return of(WireAdvice.response(WireText.advice(message)).setCode(code.number()));
        }
    }

    /** Computes the response to a request. Runs on a separate thread for each connection. */
    public interface Behaviour {
        Answer answer(FakeNode node, Request request, byte[] body);
    }

    private final ByteString disk;
    private final FakeCluster cluster;
    private final Socket reservation = new Socket();

    private volatile UnaryOperator<Message> filter = UnaryOperator.identity();
    private volatile @Nullable String denial;
    private volatile Advice denialParts = Advice.NONE;
    private volatile ErrorCode refusal = ErrorCode.DENIED;
    private final AtomicInteger ignored = new AtomicInteger();

    /** Starts to listen on {@code port}. Port 0 picks any free port. */
    FakeNode(String id, ByteString disk, int port, FakeCluster cluster) throws IOException {
        super(id, port);
        this.disk = disk;
        this.cluster = cluster;
        listen();
    }

    /** Passes every message through {@code change} before the node sends it. */
    void rewrite(UnaryOperator<Message> change) {
        filter = change;
    }

    /** Makes the node name this version in the handshake. */
    public void announce(String version) {
        rewrite(message -> message instanceof Welcome welcome
                ? welcome.toBuilder().setVersion(version).build()
                : message);
    }

    /** Makes the node deny new connections with this message. */
    public void deny(String message) {
        deny(message, WireText.advice(message));
    }

    /** Sends parts that need not match the message. */
    void deny(String message, Advice parts) {
        denial = message;
        denialParts = parts;
    }

    /** Makes the node refuse new connections, as it does at its limit. */
    public void crowd() {
        refusal = ErrorCode.BUSY;
        deny("too many connections: 9 of 9 are in use; next: raftctl doctor");
    }

    public String id() {
        return id;
    }

    public String address() {
        return endpoint().toString();
    }

    int port() {
        return endpoint().port();
    }

    @Override
    public MemberInfo info() {
        return super.info().toBuilder().setDisk(disk).build();
    }

    public ByteString disk() {
        return disk;
    }

    /** Returns the node's current status in a new builder, which the test may modify. */
    public Status.Builder status() {
        return cluster.status(this);
    }

    /**
     * Stops the node, but keeps its port from the nodes of other tests, which would answer for it.
     */
    @Override
    public void close() {
        boolean listening = !isClosed();
        super.close();
        if (listening) {
            try {
                reservation.setReuseAddress(true);
                reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Stops the node and frees its port. */
    void discard() {
        super.close();
        try {
            reservation.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void greet(Exchange exchange) throws IOException {
        if (ignored.getAndDecrement() > 0) {
            return;
        }
        if (denial != null) {
            Refused.Builder refused =
                    Refused.newBuilder().setCode(refusal.number()).setMessage(denial);
            exchange.refuse(refused.setAdvice(WireAdvice.encode(denialParts)));
        } else {
            exchange.welcome((Welcome) filter.apply(cluster.welcome(this)));
        }
    }

    @Override
    protected void handle(Request request, byte[] body, Exchange exchange) throws IOException {
        Answer answer = cluster.answer(this, request, body);
        if (answer.response.hasStatus()) {
            answer.response.setStatus(RecordedStatus.complete(answer.response.getStatus()));
        }
        exchange.answer(
                ((Response) filter.apply(answer.response.build())).toBuilder(), answer.body);
    }

    /** Leaves the next connections without a greeting. */
    public void ignore(int connections) {
        ignored.set(connections);
    }
}
