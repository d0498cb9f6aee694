package io.raftd.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.EventLoop;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.LocalRequests;
import io.raftd.text.Phrases;
import io.raftd.transport.ForwardingLink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection over which this node forwards client requests to one leader. Each request is sent at
 * most once, and gets exactly one response.
 */
final class LeaderConnection implements ForwardingLink.Receiver {
    /**
     * The limit for the total size of unanswered requests. Each request counts as its own size plus
     * {@link #OVERHEAD} bytes.
     */
    private static final long MAX_BYTES = 8 << 20;

    private static final int OVERHEAD = 512;

    /**
     * How long to wait for the leader. A working leader answers every request within 5 s, even if
     * the answer is only a timeout error or an interim response.
     */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(7);

    private final ReplicaId leader;
    private final EventLoop loop;
    private final Map<Long, Sent> unanswered = new LinkedHashMap<>();
    private final ForwardingLink link;

    /** The leader's limits, or null while the link is down. */
    private @Nullable FrameLimits limits;

    private long downSince;
    private long lastId;
    private long bytes;
    private boolean flushDue;

    private record Sent(LocalRequests.Receiver receiver, int bytes, long time) {}

    LeaderConnection(
            ReplicaId leader,
            Function<ForwardingLink.Receiver, ForwardingLink> dial,
            EventLoop loop) {
        this.leader = leader;
        this.loop = loop;
        downSince = loop.ticker().nanoTime();
        link = dial.apply(this);
    }

    ReplicaId leader() {
        return leader;
    }

    /**
     * Returns whether a request has waited too long or the link has been down too long. In the
     * second case, the leader may have a new address.
     */
    boolean isStalled(long now) {
        if (limits == null) {
            return now - downSince > MAX_WAIT_NS;
        }
        return !unanswered.isEmpty()
                && now - unanswered.values().iterator().next().time > MAX_WAIT_NS;
    }

    void send(Request request, LocalRequests.Receiver receiver) {
        int size = request.getSerializedSize() + OVERHEAD;
        if (limits == null) {
            fail(receiver, ErrorCode.NO_LEADER);
        } else if (size > limits.maxHeader()) {
            fail(receiver, ErrorCode.TOO_LARGE);
        } else if (bytes + size > MAX_BYTES) {
            fail(
                    receiver,
                    ErrorCode.BUSY,
                    "too many forwarded writes: " + Phrases.size(MAX_BYTES)
                            + " are waiting for the leader");
        } else {
            bytes += size;
            unanswered.put(++lastId, new Sent(receiver, size, loop.ticker().nanoTime()));
            link.request(Frame.of(FrameKind.REQUEST, lastId, request.toByteArray(), Frame.EMPTY));
            if (!flushDue) {
                flushDue = true;
                loop.execute(this::flush);
            }
        }
    }

    private void flush() {
        flushDue = false;
        link.flush();
    }

    @Override
    public void connected(FrameLimits accepted) {
        limits = accepted;
    }

    @Override
    public void received(Frame frame) throws InvalidProtocolBufferException {
        Response response = Response.parseFrom(frame.header());
        Sent sent = unanswered.remove(frame.id());
        if (sent != null && response.getInterim()) {
            unanswered.put(
                    frame.id(),
                    new Sent(sent.receiver, sent.bytes, loop.ticker().nanoTime()));
        } else if (sent != null) {
            bytes -= sent.bytes;
            sent.receiver.receive(response, frame.body());
        }
    }

    @Override
    public void disconnected() {
        List<Sent> lost = List.copyOf(unanswered.values());
        downSince = limits == null ? downSince : loop.ticker().nanoTime();
        limits = null;
        unanswered.clear();
        bytes = 0;
        lost.forEach(sent -> fail(sent.receiver, ErrorCode.UNKNOWN_OUTCOME));
    }

    void close() {
        link.close();
        disconnected();
    }

    static void fail(LocalRequests.Receiver receiver, ErrorCode code) {
        fail(receiver, code, code.meaning());
    }

    private static void fail(LocalRequests.Receiver receiver, ErrorCode code, String message) {
        receiver.receive(
                Response.newBuilder().setCode(code.number()).setMessage(message).build(),
                Frame.EMPTY);
    }
}
