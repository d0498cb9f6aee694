package io.raftd.etcd.server;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.RequestFields;
import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Scheduler;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.http2.InputBuffer;
import io.raftd.etcd.http2.OutputQueue;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.rpc.SharedElements;
import io.raftd.server.SweepTimer;
import io.raftd.text.Advice;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The base class for a call that this node serves, over gRPC or as JSON. It passes the call's
 * requests to a service, and enforces the deadline and the memory limits.
 *
 * <p>A call is open until it has a final status. The call keeps its memory until its output has
 * been written or dropped. The call is then released.
 */
abstract class IncomingCall implements RpcCall {
    private static final RpcStatus LATE =
            new RpcStatus(RpcCode.DEADLINE_EXCEEDED, "context deadline exceeded");

    /**
     * The status of a call whose response is dropped for lack of memory. The call may be a write
     * that has taken effect, so this status must not say that the request was refused.
     */
    private static final RpcStatus UNREAD = new RpcStatus(
            RpcCode.UNAVAILABLE, "raftd: too many answers are waiting for clients to read them");

    /** A client counts as stalled unless it regularly sends or reads at least this many bytes. */
    private static final int PROGRESS_BYTES = 64 << 10;

    private static final int NO_SPACE_WANTED = -1;

    final RpcConnection connection;
    final OutputQueue output = new OutputQueue(this::outputChanged);

    private final InputBuffer input = new InputBuffer();
    private final long startedAt;
    private @Nullable RpcMethod method;

    /** The service's listener, or null if the service gets no more events. */
    private @Nullable RpcListener listener;

    /** The large response that is being sent, or null. */
    private @Nullable Transfer transfer;

    /** The account from which {@link #reserved} is taken. */
    private Pool.Account memory;

    private long timeoutMillis;
    private long reserved;
    private int holds;
    private boolean released;
    private long progressAt;
    private long transferred;
    private int spaceWanted = NO_SPACE_WANTED;
    private boolean open = true;
    private boolean paused;

    /** Whether requests wait for a slice of the connection's lane. */
    private boolean awaitsSlice;

    /** Whether the call was waiting for its client at the last sweep, to send or to read. */
    private boolean awaitedClient = true;

    private boolean inputEnded;
    private boolean expectsInput;

    /** The number of fields in the request that {@link #decode} has returned last. */
    int fields;

    IncomingCall(RpcConnection connection) {
        this.connection = connection;
        memory = connection.account.requests;
        startedAt = connection.server.ticker.nanoTime();
        progressAt = connection.server.clock.advance(startedAt);
        connection.calls.add(this);
        connection.server.expectTimeout();
    }

    /** Reads the next request, or returns null if it is incomplete. */
    abstract @Nullable Message decode(ByteBuf in) throws GrpcException;

    /**
     * Handles input that ends too early: in the middle of a request, or before the only request of
     * a call. Returns a request to use instead, or throws.
     */
    Message missingRequest(boolean partial) throws GrpcException {
        throw new GrpcException(RpcCode.INTERNAL, "unexpected EOF");
    }

    /** Lets the client send more. */
    void readMore() {}

    abstract void writeResponse(Message response);

    abstract PieceEncoder encoder(LargeMessage response);

    abstract void writeStatus(RpcStatus status);

    /** Ends the call in the middle of a response, so that the client cannot take it for whole. */
    void cutOff(RpcStatus status) {
        connection.channel.close();
    }

    /** Passes the call to a service. {@code timeout} is the header {@code grpc-timeout}. */
    final void start(
            RpcService service, RpcMethod called, @Nullable CharSequence timeout, int headerBytes) {
        method = called;
        try {
            timeoutMillis = GrpcFormat.timeoutMillis(timeout);
        } catch (GrpcException e) {
            close(e.status());
        }
        // What the call has reserved before its method was known may move to another account.
        int earlier = (int) reserved;
        free(earlier);
        memory = connection.server.api.isWrite(called) ? memory.forWrites() : memory;
        if (reserve(earlier + CallBudget.CALL_BYTES + headerBytes)) {
            expectsInput = true;
            RpcListener started = service.start(this);
            listener = open ? started : null;
        }
    }

    /** Delivers the complete requests in the input, and keeps the rest. */
    final void receive(ByteBuf data, boolean last) {
        inputEnded |= last;
        connection.server.expectTimeout();
        receive(data, new WorkBudget(0));
    }

    private void receive(ByteBuf data, WorkBudget budget) {
        if (!open || !expectsInput) {
            return;
        }
        transferred += data.readableBytes();
        connection.account.meter.received(data.readableBytes());
        free(input.capacity());
        ByteBuf in = input.with(data);
        try {
            deliver(in, budget);
        } catch (GrpcException e) {
            abort(e.status());
        }
        if (!open || !expectsInput) {
            input.clear();
            return;
        }
        input.keep(in);
        if (!reserve(input.capacity())) {
            return;
        }
        if (holdsInput()) {
            connection.resumeLater(this);
        } else {
            readMore();
        }
    }

    private void deliver(ByteBuf in, WorkBudget budget) throws GrpcException {
        while (open && expectsInput && !holdsInput()) {
            RpcListener receiver = requireNonNull(listener);
            int available = in.readableBytes();
            if (available > 0 && receiver.requestWork() > 0 && budget.isUsedUp()) {
                awaitSlice();
                return;
            }
            Message request = decode(in);
            if (request == null) {
                if (!inputEnded) {
                    return;
                }
                if (isBidirectional() && !in.isReadable()) {
                    expectsInput = false;
                    receiver.onHalfClose();
                    return;
                }
                request = missingRequest(in.isReadable());
            }
            expectsInput = isBidirectional();
            if (expectsInput
                    || reserve(
                            available - in.readableBytes() + fields * RequestFields.FIELD_BYTES)) {
                budget.spend(receiver.requestWork());
                receiver.onRequest(request);
            }
        }
    }

    private void awaitSlice() {
        awaitsSlice = true;
        submit(budget -> {
            awaitsSlice = false;
            receive(Unpooled.EMPTY_BUFFER, budget);
            return false;
        });
    }

    /**
     * Returns whether further requests must be held back. This is the case if the service has
     * paused the input, if the requests wait for a slice, or if the client has too many unread
     * responses.
     */
    final boolean holdsInput() {
        return open
                && expectsInput
                && isBidirectional()
                && (paused
                        || awaitsSlice
                        || transfer != null
                        || !connection.account.hasSpace(output.bytes() / 2, 0));
    }

    private boolean isBidirectional() {
        return method().kind() == RpcMethod.Kind.BIDIRECTIONAL;
    }

    final boolean awaitsAnswer() {
        return open && !expectsInput && method != null && method.kind() == RpcMethod.Kind.UNARY;
    }

    /**
     * Reserves memory until the call is released. Fails the call if the memory is not available.
     * Returns whether the call is still open.
     */
    final boolean reserve(int bytes) {
        if (open && (bytes == 0 || memory.take(bytes))) {
            reserved += bytes;
        } else {
            abort(RpcStatus.BUSY.because(memory.refusal().toString()));
        }
        return open;
    }

    private void free(long bytes) {
        memory.release(bytes);
        reserved -= bytes;
    }

    @Override
    public final Runnable holdMemory() {
        holds++;
        return () -> {
            holds--;
            freeIfDone();
        };
    }

    private void freeIfDone() {
        if (released && holds == 0) {
            free(reserved);
        }
    }

    static void checkFields(int count) throws GrpcException {
        if (count > RequestFields.MAX_FIELDS) {
            throw new GrpcException(RpcCode.INVALID_ARGUMENT, "etcdserver: request is too large");
        }
    }

    private void outputChanged(long bytes) {
        connection.account.addUnread(bytes);
        connection.account.meter.sent(Math.max(0, bytes));
        transferred += Math.max(0, -bytes);
    }

    /**
     * Delivers the requests that were held back, and tells the service if there is space for its
     * next response. If either step is not possible yet, the call keeps waiting.
     */
    final void resume() {
        if (transfer != null) {
            transfer.resume();
        }
        receive(Unpooled.EMPTY_BUFFER, false);
        if (spaceWanted != NO_SPACE_WANTED && hasSpace(spaceWanted)) {
            spaceWanted = NO_SPACE_WANTED;
            requireNonNull(listener).onSpace();
        }
    }

    /**
     * Ends the call if its deadline has passed. Also ends a stalled call if the node is short of
     * memory, or if the request has been stalled for too long.
     */
    final void sweep(long now, long running) {
        if (isLate(now)) {
            abort(LATE);
        }
        boolean unfinished = open
                && expectsInput
                && !paused
                && !awaitsSlice
                && (input.capacity() > 0 || !isBidirectional());
        boolean awaitsClient = unfinished || !output.isEmpty();
        // The last sweep may be long ago, so a stall counts from the sweep that first sees it.
        if (transferred >= PROGRESS_BYTES || !awaitsClient || !awaitedClient) {
            transferred = 0;
            progressAt = running;
        }
        awaitedClient = awaitsClient;
        long stalled = running - progressAt;
        CallBudget budget = connection.server.budget;
        if (stalled <= RpcConnection.SHORT_STALL_NS) {
            return;
        }
        if (output.isEmpty()) {
            if (stalled > RpcConnection.STALL_NS) {
                abort(tooSlow(RpcConnection.STALL_NS, ""));
            } else if (budget.isShortForRequests()) {
                abort(tooSlow(
                        RpcConnection.SHORT_STALL_NS,
                        ", while the node is short of memory for requests"));
            }
        } else if (budget.isShortForResponses() || budget.isShortForRequests()) {
            // Close the whole connection. All clients resume their watches after a disconnect, but
            // some do not resume after a stream is reset.
            release();
            connection.channel.close();
        }
    }

    private boolean isLate(long now) {
        return timeoutMillis > 0 && TimeUnit.NANOSECONDS.toMillis(now - startedAt) >= timeoutMillis;
    }

    /** See {@link RpcConnection#isQuiet}. */
    final boolean isQuiet(long now) {
        return !awaitedClient && !isLate(now + TimeUnit.MILLISECONDS.toNanos(SweepTimer.QUIET_MS));
    }

    private static RpcStatus tooSlow(long limitNanos, String condition) {
        return new RpcStatus(
                RpcCode.UNAVAILABLE,
                Advice.join(
                        "raftd: the request is arriving too slowly: under " + (PROGRESS_BYTES >> 10)
                                + " KiB in " + TimeUnit.NANOSECONDS.toSeconds(limitNanos) + " s"
                                + condition,
                        "send it again"));
    }

    /** Ends the call on behalf of the transport, and tells the service. */
    final void abort(RpcStatus status) {
        if (open) {
            boolean cut = isWithinResponse();
            cancel();
            finish(status, cut);
        }
    }

    /** Frees the call's memory, and cancels the call if it is still open. */
    final void release() {
        cancel();
        output.clear();
        released = true;
        freeIfDone();
        connection.calls.remove(this);
    }

    private void cancel() {
        RpcListener cancelled = listener;
        end();
        if (cancelled != null) {
            cancelled.onCancel();
        }
    }

    private void end() {
        open = false;
        listener = null;
        input.clear();
        if (transfer != null) {
            transfer.end();
        }
    }

    private boolean isWithinResponse() {
        return transfer != null && transfer.encoder.hasBegun();
    }

    private void finish(RpcStatus status, boolean cut) {
        if (cut) {
            cutOff(status);
        } else {
            writeStatus(status);
        }
    }

    @Override
    public final RpcMethod method() {
        return requireNonNull(method);
    }

    @Override
    public final boolean isOpen() {
        return open;
    }

    @Override
    public final boolean hasSpace(int bytes) {
        if (open && (transfer != null || !connection.account.hasSpace(output.bytes(), bytes))) {
            spaceWanted = Math.max(0, bytes);
            connection.resumeLater(this);
            return false;
        }
        return open;
    }

    @Override
    public final void send(Message response) {
        if (maySend(response.getSerializedSize())) {
            writeResponse(response);
        }
    }

    @Override
    public final void send(Message head, int field, SharedElements elements) {
        if (maySend(head.getSerializedSize())) {
            try {
                encoder(LargeMessage.of(head, field, List.of(elements)))
                        .encode(new WorkBudget(Long.MAX_VALUE));
            } catch (GrpcException e) {
                abortFromService(e.status());
            }
        }
    }

    @Override
    public final void send(LargeMessage response, Runnable ended) {
        checkNoTransfer();
        if (open) {
            transfer = new Transfer(encoder(response), ended);
            transfer.resume();
        } else {
            ended.run();
        }
    }

    private void checkNoTransfer() {
        if (transfer != null) {
            throw new IllegalStateException("a response of " + method().path() + " is under way");
        }
    }

    private boolean maySend(int bytes) {
        checkNoTransfer();
        if (open && !connection.account.accepts(output.bytes(), bytes)) {
            abortFromService(UNREAD);
        }
        return open;
    }

    @Override
    public final void submit(Job job) {
        connection.submit(job);
    }

    /** Ends the call now, but tells the service only after the service's method has returned. */
    private void abortFromService(RpcStatus status) {
        open = false;
        writeStatus(status);
        connection.channel.eventLoop().execute(this::cancel);
    }

    @Override
    public final void pauseInput(boolean pause) {
        if (paused && !pause) {
            connection.requestFlush();
        }
        paused = pause;
    }

    @Override
    public final void close(RpcStatus status) {
        boolean wasOpen = open;
        boolean cut = isWithinResponse();
        end();
        if (wasOpen) {
            finish(status, cut);
        }
    }

    /** Encodes a large response whenever the call's output has space. */
    private final class Transfer implements Job {
        private final PieceEncoder encoder;
        private final Runnable ended;
        private boolean submitted;

        Transfer(PieceEncoder encoder, Runnable ended) {
            this.encoder = encoder;
            this.ended = ended;
        }

        void resume() {
            if (!submitted && mayContinue()) {
                submitted = true;
                submit(this);
            }
        }

        private boolean mayContinue() {
            boolean space = connection.account.hasSpace(output.bytes(), Scheduler.SLICE);
            if (!space) {
                connection.resumeLater(IncomingCall.this);
            }
            return space;
        }

        @Override
        public boolean run(WorkBudget budget) {
            submitted = transfer == this && mayContinue();
            try {
                if (submitted && encoder.encode(budget)) {
                    end();
                }
            } catch (GrpcException e) {
                abort(e.status());
            } catch (LargeMessage.Lost e) {
                abort(e.status());
            }
            return submitted && transfer == this;
        }

        void end() {
            if (transfer == this) {
                transfer = null;
                ended.run();
            }
        }
    }
}
