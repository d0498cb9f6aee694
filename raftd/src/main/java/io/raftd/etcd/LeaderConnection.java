package io.raftd.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.capacity.work.AdmissionWindow;
import io.raftd.capacity.work.FairQueue;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Forwarded;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection over which this node forwards client requests to one leader. Each request is sent at
 * most once, and gets exactly one response.
 *
 * <p>The leader decides whose turn it is. So each request names its client, and says how long it
 * has waited here. Only a window of requests is at the leader, whose memory is limited. The others
 * wait here by the leader's rules, so the window has those that the leader would choose next.
 */
final class LeaderConnection implements ForwardingLink.Receiver {
    /**
     * The limit for the total size of unanswered requests. Each request counts as its own size plus
     * {@link #OVERHEAD} bytes.
     */
    private static final long MAX_BYTES = 8 << 20;

    private static final int OVERHEAD = 512;

    /**
     * How many {@link AdmissionWindow}s of requests may be unanswered. One of them is in the
     * leader's log, and the other waits in its queue.
     */
    private static final int WINDOWS = 2;

    /**
     * How long to wait for the leader. A working leader answers every request within 5 s, even if
     * the answer is only a timeout error or an interim response.
     */
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(7);

    private final LongSupplier clock;
    private final Executor loop;
    private final Map<Long, Sent> unanswered = new LinkedHashMap<>();
    private final FairQueue<Call> waiting = new FairQueue<>();
    private final AdmissionWindow window;
    private final ForwardingLink link;

    /** The leader's limits, or null while the link is down. */
    private @Nullable FrameLimits limits;

    /**
     * Whether the link has ever failed. Until then, requests wait for its first handshake, because
     * retries would change their order.
     */
    private boolean hasFailed;

    /** When the link went down, the leader last answered, or it began to owe an answer. */
    private long silentSince;

    private long lastId;
    private long bytes;
    private boolean flushDue;

    /**
     * A request to forward.
     *
     * @param client the id of a {@link LocalRequests.Client}
     * @param isRetry whether the request has been refused before, so that it need not wait again
     */
    record Call(long client, Request request, boolean isRetry, LocalRequests.Receiver receiver) {
        int bytes() {
            return request.getSerializedSize() + OVERHEAD;
        }
    }

    private record Sent(LocalRequests.Receiver receiver, int bytes, boolean withdrawn) {}

    /** Creates a connection. {@code clock} is the monotonic clock of the event loop, in ns. */
    LeaderConnection(
            Function<ForwardingLink.Receiver, ForwardingLink> dial,
            LongSupplier clock,
            Executor loop) {
        this.clock = clock;
        this.loop = loop;
        silentSince = clock.getAsLong();
        window = new AdmissionWindow(AdmissionWindow.LONGEST_HORIZON, silentSince);
        link = dial.apply(this);
    }

    /**
     * Returns whether the leader has long owed an answer without sending any, or the link has long
     * been down. In the second case, the leader may have a new address.
     */
    boolean isStalled(long now) {
        return awaitsLeader() && now - silentSince > MAX_WAIT_NS;
    }

    /** Returns whether the leader owes a handshake or an answer. */
    boolean awaitsLeader() {
        return limits == null || !unanswered.isEmpty();
    }

    /** Sends a request when it is the client's turn. */
    void send(Call call) {
        if (limits == null && hasFailed) {
            fail(call.receiver, ErrorCode.NO_LEADER);
            return;
        }
        long arrivedAt = clock.getAsLong() - call.receiver.waitedNs();
        if (call.isRetry) {
            waiting.putBack(call.client, call, call.bytes(), arrivedAt);
        } else {
            waiting.add(call.client, call, call.bytes(), arrivedAt);
        }
        admit();
    }

    /** Returns whether another request would go to the leader at once. */
    boolean hasSpace() {
        return waiting.isEmpty() && fitsWindow(clock.getAsLong());
    }

    private boolean fitsWindow(long now) {
        return bytes < Math.min(MAX_BYTES, WINDOWS * window.size(now));
    }

    /** See {@link AdmissionWindow#stretchTo}. */
    void stretchTo(long horizon) {
        window.stretchTo(horizon);
    }

    /** Drops the requests whose clients have given up, both here and in the leader's queue. */
    void dropUnwanted() {
        waiting.removeIf(call -> !call.receiver.isWanted())
                .forEach(call -> fail(call.receiver, ErrorCode.BUSY));
        unanswered.replaceAll((id, sent) -> {
            if (sent.withdrawn || sent.receiver.isWanted()) {
                return sent;
            }
            write(Request.newBuilder().setWithdraw(id));
            return new Sent(sent.receiver, sent.bytes, true);
        });
    }

    private void admit() {
        long now = clock.getAsLong();
        while (limits != null && !waiting.isEmpty() && fitsWindow(now)) {
            Call call = waiting.remove();
            if (call.bytes() > limits.maxHeader()) {
                fail(call.receiver, ErrorCode.TOO_LARGE);
            } else if (call.receiver.isWanted()) {
                transmit(call, now);
            } else {
                fail(call.receiver, ErrorCode.BUSY);
            }
        }
    }

    private void transmit(Call call, long now) {
        silentSince = unanswered.isEmpty() ? now : silentSince;
        bytes += call.bytes();
        write(call.request.toBuilder()
                .setForwarded(Forwarded.newBuilder().setClient(call.client).setWaitedMs((int)
                        TimeUnit.NANOSECONDS.toMillis(call.receiver.waitedNs()))));
        unanswered.put(lastId, new Sent(call.receiver, call.bytes(), false));
    }

    private void write(Request.Builder request) {
        byte[] header = request.build().toByteArray();
        link.request(Frame.of(FrameKind.REQUEST, ++lastId, header, Frame.EMPTY));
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
        admit();
    }

    @Override
    public void received(Frame frame) throws InvalidProtocolBufferException {
        Response response = Response.parseFrom(frame.header());
        silentSince = clock.getAsLong();
        Sent sent = response.getInterim() ? null : unanswered.remove(frame.id());
        if (sent != null) {
            bytes -= sent.bytes;
            window.finished(sent.bytes, silentSince);
            sent.receiver.receive(response, frame.body());
            admit();
        }
    }

    @Override
    public void disconnected() {
        List<Sent> lost = List.copyOf(unanswered.values());
        silentSince = limits == null ? silentSince : clock.getAsLong();
        limits = null;
        hasFailed = true;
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
