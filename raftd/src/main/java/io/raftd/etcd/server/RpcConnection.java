package io.raftd.etcd.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Lane;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.security.Credentials;
import io.raftd.text.Advice;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base class for a client's connection to the etcd-compatible API, over HTTP/1 or HTTP/2. It
 * tracks the connection's calls, and flushes their output together.
 */
abstract class RpcConnection extends ChannelInboundHandlerAdapter {
    /**
     * How long a client may stall, either by not reading its socket or by not finishing a request.
     */
    static final long STALL_NS = TimeUnit.SECONDS.toNanos(60);

    /** How long a client may make no progress while the node is short of memory. */
    static final long SHORT_STALL_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long GREETING_NS = TimeUnit.SECONDS.toNanos(5);
    private static final Logger log = LoggerFactory.getLogger(RpcConnection.class);

    final RpcServer server;
    final Channel channel;
    final RpcService service;
    final CallBudget.Account account;
    private final Lane lane;

    /** The calls that are open or have queued output. */
    final Set<IncomingCall> calls = new LinkedHashSet<>();

    /**
     * The calls that wait for memory for their next response, or that have undelivered requests.
     */
    private final Set<IncomingCall> waiting = new LinkedHashSet<>();

    private final long openedAt;
    private long writableAt;
    private long unwritten;
    private boolean greeted;
    private boolean flushDue;

    /**
     * Whether the next flush continues a long transfer. Such a flush is scheduled so that the event
     * loop can serve other sockets first.
     */
    private boolean continuing;

    RpcConnection(RpcServer server, Channel channel, Credentials caller) {
        this.server = server;
        this.channel = channel;
        openedAt = server.clock.advance(server.ticker.nanoTime());
        writableAt = openedAt;
        account = server.budget.new Account(caller, server.api.meter(caller));
        service = server.api.connect(caller, account.requests);
        account.meter.addConnections(1);
        lane = server.api.scheduler().lane(account::mayWork);
    }

    /** Returns the reason for refusing a request whose headers are too large. */
    static String headersExceed(int limitBytes) {
        return Advice.join(
                "raftd: the request's headers exceed " + (limitBytes >> 10) + " KiB",
                "send less metadata");
    }

    /** Returns the handler that comes before this one in the pipeline. */
    abstract ChannelHandler decoder();

    /** Writes and flushes as much queued output as the client accepts. */
    abstract void writeOutput();

    /** Accepts no further calls. */
    abstract void drain();

    /** Records that the client has sent its settings or its first request. */
    public final void onReady() {
        greeted = true;
    }

    /**
     * Schedules a flush after the event loop's current task, so that all responses from that task
     * share one socket write.
     */
    public final void requestFlush() {
        if (!flushDue) {
            flushDue = true;
            server.expectTimeout();
            if (continuing) {
                channel.eventLoop().schedule(this::flush, 0, TimeUnit.NANOSECONDS);
            } else {
                channel.eventLoop().execute(this::flush);
            }
        }
    }

    private void flush() {
        flushDue = false;
        continuing = true;
        try {
            writeOutput();
            countUnwritten();
            continuing = !waiting.isEmpty();
            resumeCalls();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Runs a job in this connection's lane. If the job throws, only this connection ends. */
    final void submit(Job job) {
        server.expectTimeout();
        lane.submit(budget -> {
            try {
                return job.run(budget);
            } catch (RuntimeException e) {
                fail(e);
                return false;
            }
        });
    }

    /** Resumes the call after the next flush or sweep. */
    final void resumeLater(IncomingCall call) {
        waiting.add(call);
        server.expectTimeout();
    }

    private void resumeCalls() {
        lane.resume();
        if (!waiting.isEmpty()) {
            List<IncomingCall> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(IncomingCall::resume);
        }
    }

    private void countUnwritten() {
        long bytes = channel.isActive() ? channel.bytesBeforeWritable() : 0;
        account.addUnread(bytes - unwritten);
        unwritten = bytes;
    }

    final boolean isBusy() {
        return calls.stream().anyMatch(IncomingCall::awaitsAnswer);
    }

    /** Checks deadlines against {@code now}, and the client's pace against {@code running}. */
    final void sweep(long now, long running) {
        if (channel.isWritable()) {
            writableAt = running;
        }
        long patience = server.budget.isShortForResponses() ? SHORT_STALL_NS : STALL_NS;
        if (running - writableAt > patience || !greeted && running - openedAt > GREETING_NS) {
            channel.close();
        } else if (!calls.isEmpty()) {
            try {
                List.copyOf(calls).forEach(call -> call.sweep(now, running));
                resumeCalls();
            } catch (RuntimeException e) {
                fail(e);
            }
        }
    }

    /** Returns whether, after a sweep, the next one can wait for as long as nothing happens. */
    final boolean isQuiet(long now) {
        return greeted
                && channel.isWritable()
                && waiting.isEmpty()
                && !lane.hasJobs()
                && calls.stream().allMatch(call -> call.isQuiet(now));
    }

    final void close(RpcStatus status) {
        List.copyOf(calls).forEach(call -> call.abort(status));
        writeOutput();
        channel.close();
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext ctx) {
        writableAt = server.clock.advance(server.ticker.nanoTime());
        requestFlush();
    }

    @Override
    public final void channelInactive(ChannelHandlerContext ctx) {
        server.closed(this);
        account.meter.addConnections(-1);
        countUnwritten();
        List.copyOf(calls).forEach(IncomingCall::release);
        lane.resume();
        service.disconnected();
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }

    private void fail(Throwable cause) {
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            log.debug("HTTP client {} failed: {}", channel.remoteAddress(), cause.toString());
        } else {
            log.error(
                    "disconnected the HTTP client {} after an unexpected error",
                    channel.remoteAddress(),
                    cause);
        }
        channel.close();
    }
}
