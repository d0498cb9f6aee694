package io.raftd.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.EventLoop;
import io.raftd.capacity.work.AdmissionWindow;
import io.raftd.capacity.work.FairQueue;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection over which this node forwards client requests to one leader. Each request is sent at
 * most once, and gets exactly one response. Only an {@link AdmissionWindow} of requests is on its
 * way, and the clients of the others take turns.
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
    private final FairQueue<Call> waiting = new FairQueue<>();
    private final AdmissionWindow window;
    private final ForwardingLink link;

    /** The leader's limits, or null while the link is down. */
    private @Nullable FrameLimits limits;

    private long downSince;
    private long lastId;
    private long bytes;
    private boolean flushDue;

    /** A request to forward. It is dropped if it is no longer wanted when its turn comes. */
    record Call(Request request, LocalRequests.Receiver receiver) {
        int bytes() {
            return request.getSerializedSize() + OVERHEAD;
        }
    }

    private record Sent(LocalRequests.Receiver receiver, int bytes, long time) {}

    LeaderConnection(
            ReplicaId leader,
            Function<ForwardingLink.Receiver, ForwardingLink> dial,
            EventLoop loop) {
        this.leader = leader;
        this.loop = loop;
        downSince = loop.ticker().nanoTime();
        window = new AdmissionWindow(AdmissionWindow.LONGEST_HORIZON, downSince);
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

    /** Sends a request when it is the client's turn. */
    void send(Object client, Call call) {
        if (limits == null) {
            fail(call.receiver, ErrorCode.NO_LEADER);
        } else if (call.bytes() > limits.maxHeader()) {
            fail(call.receiver, ErrorCode.TOO_LARGE);
        } else {
            waiting.add(client, call, call.bytes());
            admit();
        }
    }

    private void admit() {
        long now = loop.ticker().nanoTime();
        while (!waiting.isEmpty() && bytes < Math.min(MAX_BYTES, window.size(now))) {
            Call call = waiting.remove();
            if (call.receiver.isWanted()) {
                transmit(call, now);
            } else {
                fail(call.receiver, ErrorCode.BUSY);
            }
        }
    }

    private void transmit(Call call, long now) {
        bytes += call.bytes();
        unanswered.put(++lastId, new Sent(call.receiver, call.bytes(), now));
        link.request(Frame.of(FrameKind.REQUEST, lastId, call.request.toByteArray(), Frame.EMPTY));
        if (!flushDue) {
            flushDue = true;
            loop.execute(this::flush);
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
            window.finished(sent.bytes, loop.ticker().nanoTime());
            sent.receiver.receive(response, frame.body());
            admit();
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
        while (!waiting.isEmpty()) {
            fail(waiting.remove().receiver, ErrorCode.NO_LEADER);
        }
    }

    void close() {
        link.close();
        disconnected();
    }

    static void fail(LocalRequests.Receiver receiver, ErrorCode code) {
        receiver.receive(
                Response.newBuilder()
                        .setCode(code.number())
                        .setMessage(code.meaning())
                        .build(),
                Frame.EMPTY);
    }
}
