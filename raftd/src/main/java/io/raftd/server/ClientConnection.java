package io.raftd.server;

import static java.util.Objects.requireNonNull;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.clients.RequestFields;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Forwarded;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Actions;
import io.raftd.security.Caller;
import io.raftd.security.Permissions;
import io.raftd.server.access.Authorizer;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles one client connection. It tracks pending requests and unsent responses, and stops reading
 * from the socket when there are too many of either.
 */
final class ClientConnection extends SimpleChannelInboundHandler<Frame> implements RequestOrigin {
    /**
     * Reading from the socket pauses when this many requests are pending, or when their total size
     * reaches {@link #MAX_WAITING_BYTES}. Reading resumes when the count and the size are each
     * below half of their limit.
     */
    static final int MAX_WAITING = 1024;

    static final long MAX_WAITING_BYTES = 8 << 20;

    /**
     * The work that one client may cause before the other sockets and the timers get their turn. It
     * is counted like memory, so the fields of a transaction weigh far more than a value's bytes.
     */
    static final int WORK_PER_TURN = 256 << 10;

    private static final int READS_PER_TURN = 8;

    private final ClientService service;
    private Caller caller;
    private final Pool.Account account;
    private final ClientMeter meter;
    private final ClientWatches watches;
    private final ClientOutput output;

    /**
     * Describes each unanswered request that will be recorded in the audit trail. The key is the
     * request id.
     */
    private final Map<Long, String> audited = new HashMap<>();

    /** Netty's map for primitive keys would scan a whole run of consecutive ids at each removal. */
    private final Map<Long, ClientRequest<?>> waiting = new HashMap<>();

    private @Nullable ChannelHandlerContext context;
    private long waitingBytes;
    private long work;
    private ClientService.@Nullable Check check;

    private long stuckSince;
    private boolean stuck;
    private boolean full;
    private boolean yielding;
    private boolean dirty;

    ClientConnection(ClientService service, Caller caller, Pools pools) {
        this.account = pools.requests().account(caller.credentials());
        account.assignTo(caller);
        this.service = service;
        this.caller = caller;
        meter = pools.clients().of(caller);
        output = service.output();
        Pool.Account watchMemory = pools.watches().account(caller.credentials());
        watchMemory.assignTo(caller);
        watches = new ClientWatches(this, watchMemory, service.requests().services());
    }

    long nanoTime() {
        return service.ticker.nanoTime();
    }

    /** A client that has lost the right to a watch is told when it opens the watch again. */
    void rightsChanged() {
        if (refresh() && !watches.areAllowedFor(caller)) {
            disconnect();
        }
    }

    /**
     * Updates the caller. If its login no longer holds, closes the connection, so that the client
     * logs in again, and returns false. A removed node that forwards writes is disconnected too, so
     * that its clients go elsewhere instead of being denied.
     */
    private boolean refresh() {
        caller = service.authorizer().refresh(caller);
        boolean lapsed = caller.removed()
                ? caller.credentials().forwards()
                : caller.rights() == null
                        && caller.credentials().token() != null
                        && caller.accounts().isEnabled();
        if (lapsed) {
            disconnect();
        }
        return !lapsed;
    }

    private void disconnect() {
        ChannelHandlerContext ctx = context;
        watches.close();
        if (ctx != null) {
            ctx.flush();
            ctx.close();
        }
    }

    @Override
    public boolean isOpen() {
        return context != null;
    }

    @Override
    public ClientMeter meter() {
        return meter;
    }

    @Override
    public ClientWatches watches() {
        return watches;
    }

    @Override
    public ClientOutput output() {
        return output;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        ctx.channel()
                .config()
                .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                .maxMessagesPerRead(READS_PER_TURN);
        meter.addConnections(1);
        service.opened(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        context = null;
        waiting.clear();
        watches.close();
        audited.values()
                .forEach(action -> caller.record(
                        action, ErrorCode.UNKNOWN_OUTCOME, "the client disconnected"));
        audited.clear();
        output.close();
        service.cancel(check);
        meter.addConnections(-1);
        service.closed(this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Frame frame) throws FrameException {
        if (frame.kind() != FrameKind.REQUEST) {
            throw new FrameException(ErrorCode.INVALID, frame.kind() + " frame from a client");
        }
        if (waiting.containsKey(frame.id()) || watches.contains(frame.id())) {
            throw new FrameException(
                    ErrorCode.INVALID, "request id " + frame.id() + " is already in use");
        }
        meter.received(frame.prefix().rest());
        spend(ctx, frame.prefix().rest());
        int fields;
        Request request;
        try {
            fields = RequestFields.count(frame.header(), Request.getDescriptor());
            spend(ctx, (long) fields * RequestFields.FIELD_BYTES);
            if (fields > RequestFields.MAX_FIELDS) {
                answer(frame.id(), tooManyFields(fields));
                return;
            }
            request = RequestFields.parse(frame.header(), Request.parser());
        } catch (IOException e) {
            answer(
                    frame.id(),
                    ClientResponse.failed(ErrorCode.INVALID, "request: " + e.getMessage()));
            return;
        }
        if (request.hasWithdraw() && caller.credentials().forwards()) {
            withdraw(frame.id(), request.getWithdraw());
            return;
        }
        // While a write waits for its turn, its header is in the heap both parsed and encoded.
        int copy = Permissions.writes(request) ? frame.header().length : 0;
        int bytes = frame.prefix().rest() + copy + fields * RequestFields.FIELD_BYTES;
        if (!refresh()) {
            return;
        }
        Arrival arrival = service.arrival(this, caller, frame.id(), bytes, request);
        if (Permissions.denial(caller, request) == null
                && !service.authorizer().isTooEarly(caller, request)) {
            execute(arrival, request, frame.body());
        } else {
            checkAgain(arrival, request, frame.body());
        }
    }

    /** Lets a forwarded write leave the queue, because its client has given up. */
    private void withdraw(long id, long write) {
        ClientRequest<?> pending = waiting.get(write);
        if (pending != null) {
            pending.withdraw();
        }
        answer(id, ClientResponse.of(Response.newBuilder()));
    }

    /** Counts work, and pauses reading until the other sockets are served if it is too much. */
    private void spend(ChannelHandlerContext ctx, long more) {
        work += more;
        if (work >= WORK_PER_TURN && !yielding) {
            yielding = true;
            updateAutoRead();
            ctx.executor().execute(() -> {
                yielding = false;
                updateAutoRead();
            });
        }
    }

    private void execute(Arrival arrival, Request request, byte[] body) {
        if (Permissions.isAudited(arrival.caller(), request)) {
            audited.put(arrival.id(), Actions.of(request));
        }
        service.requests().execute(arrival, request, body);
    }

    /** Decides on a request once the node has caught up. The request is charged until then. */
    private void checkAgain(Arrival first, Request request, byte[] body) {
        Pool.Account charged = account(request, first.bytes());
        if (!charged.take(first.bytes())) {
            first.answer(ClientResponse.failed(ErrorCode.BUSY, charged.refusal()));
            return;
        }
        Authorizer authorizer = service.authorizer();
        Authorizer.Decision decision = (checked, denial) -> {
            charged.release(first.bytes());
            Arrival arrival = first.as(checked);
            if (denial != null) {
                arrival.answer(ClientResponse.denied(denial));
            } else if (authorizer.isTooEarly(checked, request)) {
                arrival.answer(ClientResponse.failed(ErrorCode.NO_LEADER, "no leader"));
            } else if (context != null) {
                execute(arrival, request, body);
            }
        };
        Runnable check =
                () -> authorizer.check(caller, now -> Permissions.denial(now, request), decision);
        if (authorizer.isTooEarly(caller, request)) {
            authorizer.catchUp(check);
        } else {
            check.run();
        }
    }

    private static ClientResponse tooManyFields(int fields) {
        return ClientResponse.failed(
                ErrorCode.TOO_LARGE,
                "the request has " + fields + " fields; the limit is " + RequestFields.MAX_FIELDS);
    }

    private void audit(long id, ClientResponse answer) {
        Permissions.auditAnswer(caller, answer.header());
        String action = audited.isEmpty() ? null : audited.remove(id);
        if (action != null) {
            caller.record(action, requireNonNull(ErrorCode.of(answer.header().getCode())), null);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        work = 0;
        flush();
        ctx.fireChannelReadComplete();
    }

    @Override
    public Pool.Account account(Request request, int bytes) {
        return RequestOrigin.forKind(account, request);
    }

    /** A follower forwards the writes of many clients, and says whose each is. */
    @Override
    public Place placeOf(Request write) {
        if (!caller.credentials().forwards()) {
            return new Place(this, 0);
        }
        Forwarded from = write.getForwarded();
        return new Place(
                write.hasForwarded() ? from.getClient() : new Object(),
                TimeUnit.MILLISECONDS.toNanos(Integer.toUnsignedLong(from.getWaitedMs())));
    }

    @Override
    public void await(ClientRequest<?> pending) {
        checkBy(pending.nextCheck());
        waiting.put(pending.id(), pending);
        waitingBytes += pending.bytes();
        updateAutoRead();
    }

    @Override
    public void settle(ClientRequest<?> pending, ClientResponse answer) {
        if (waiting.get(pending.id()) != pending) {
            return;
        }
        if (isLapsedLogin(answer)) {
            return;
        }
        waiting.remove(pending.id());
        audit(pending.id(), answer);
        waitingBytes -= pending.bytes();
        Frame frame = answer.frame(pending.id());
        output.reads.spend(frame.prefix().rest());
        // A page has waited for its memory already.
        if (answer.encoded().isEmpty()
                && !service.hasSpace(output.unsent(), frame.prefix().rest())) {
            ClientResponse sent = pending.isWrite() ? answer.shortened() : ClientResponse.NO_SPACE;
            pending.count(sent);
            frame = sent.frame(pending.id());
        }
        // A dashboard reads from each node what the others write, and would outrank them all.
        write(frame, !answer.header().hasLogRecords());
        updateAutoRead();
    }

    @Override
    public void answer(long id, ClientResponse answer) {
        if (!isLapsedLogin(answer)) {
            audit(id, answer);
            write(answer.frame(id));
        }
    }

    private boolean isLapsedLogin(ClientResponse answer) {
        return answer.header().getRejection().getCause() == Rejection.Cause.INVALID_LOGIN
                && !refresh();
    }

    /**
     * Sends the handshake response (WELCOME) again, to give the client the current list of cluster
     * members.
     */
    void welcome(byte[] welcome) {
        if (caller.rights() != null) {
            write(Frame.of(FrameKind.WELCOME, 0, welcome, Frame.EMPTY));
        }
    }

    /** Sends one more response to a request that gets several, such as a watch. */
    void stream(long id, ClientResponse response) {
        write(response.frame(id));
    }

    private void write(Frame frame) {
        write(frame, true);
    }

    private void write(Frame frame, boolean metered) {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            return;
        }
        output.queued(frame.prefix().rest());
        meter.sent(metered ? frame.prefix().rest() : 0);
        ctx.write(frame, ctx.voidPromise());
        if (!dirty) {
            dirty = true;
            service.dirty(this);
        }
    }

    void flush() {
        ChannelHandlerContext ctx = context;
        if (dirty && ctx != null) {
            dirty = false;
            ctx.flush();
            updateUnsent(ctx);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        updateUnsent(ctx);
        updateAutoRead();

        ctx.fireChannelWritabilityChanged();
    }

    /**
     * Counts all responses as sent if the channel is writable. Otherwise records the time at which
     * the channel became unwritable.
     */
    private void updateUnsent(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            stuck = false;
            output.drained();
        } else if (!stuck) {
            stuck = true;
            long now = service.ticker.nanoTime();
            stuckSince = service.clock.advance(now);
            checkBy(now + ClientService.SHORT_STUCK_NS);
        }
    }

    private void updateAutoRead() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            return;
        }
        int share = full ? 2 : 1;
        full = waiting.size() >= MAX_WAITING / share || waitingBytes >= MAX_WAITING_BYTES / share;
        boolean read = !full && !yielding && ctx.channel().isWritable();
        if (ctx.channel().config().isAutoRead() != read) {
            ctx.channel().config().setAutoRead(read);
        }
    }

    /**
     * Sends an error for each request whose deadline has passed. Closes the connection if the
     * client has not read its responses for too long.
     */
    void expire(long now, NodeStatus status) {
        check = null;
        for (ClientRequest<?> pending : List.copyOf(waiting.values())) {
            ClientResponse interim = pending.isPatient() ? service.extend(pending, now) : null;
            if (interim != null) {
                stream(pending.id(), interim);
            }
            if (pending.deadline() - now <= 0) {
                pending.expire(status);
            } else {
                checkBy(pending.nextCheck());
            }
        }
        watches.reportProgress(now, status.leader() != null);
        flush();
        if (context != null && stuck && service.clock.at(now) - stuckSince > service.patience()) {
            watches.countAsUnread();
            context.close();
        } else if (stuck) {
            checkBy(now + TimeUnit.SECONDS.toNanos(1));
        }
    }

    /**
     * Ensures that {@link #expire} is called soon after the time {@code due}. The service makes the
     * call during its periodic check for timeouts.
     */
    void checkBy(long due) {
        if (context != null && (check == null || due - check.due() < 0)) {
            service.cancel(check);
            check = service.schedule(this, due);
        }
    }

    int writesWaiting() {
        int writes = 0;
        for (ClientRequest<?> p : waiting.values()) {
            writes += p.isWrite() ? 1 : 0;
        }
        return writes;
    }
}
