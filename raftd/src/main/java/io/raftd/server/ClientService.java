package io.raftd.server;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Ticker;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.MemorySemaphore;
import io.raftd.capacity.work.RunningClock;
import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Welcome;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.server.access.Authorizer;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages all client connections of a node. It enforces the timeouts of requests, and limits the
 * memory that all connections use together. Use it only on the event loop.
 */
public final class ClientService implements AutoCloseable {
    static final long DEFAULT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** A connection is closed if its client reads no responses for this long. */
    static final long MAX_STUCK_NS = TimeUnit.SECONDS.toNanos(60);

    /** The same while other clients wait for the memory. */
    static final long SHORT_STUCK_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long SWEEP_MS = 50;

    private static final int SMALL_RESPONSE_BYTES = 4 << 10;

    /** The memory that a pending request takes besides its bytes and fields. */
    static final int REQUEST_BYTES = 640;

    final Ticker ticker;
    final RunningClock clock;

    private final Supplier<NodeStatus> status;
    private final Supplier<Welcome> welcome;
    private final RequestDispatcher requests;
    private final Set<ClientConnection> connections = new LinkedHashSet<>();
    /**
     * The scheduled timeout checks, soonest first. {@link #sweep} checks only the connections
     * listed here for timeouts.
     */
    private final TreeSet<Check> checks = new TreeSet<>();

    private final Pools pools;
    private final MemorySemaphore answers;
    private final LocalRequests local;
    private final SweepTimer timer;
    private List<ClientConnection> dirty = new ArrayList<>();

    private long announcedConfiguration;
    private long checkNumber;
    private long slices;
    private long slicedAt;
    private long applied;
    private long appliedAt;

    /**
     * A scheduled call of {@link ClientConnection#expire}. {@code due} is the earliest time for the
     * call, on the loop's clock.
     */
    record Check(long due, long number, ClientConnection connection) implements Comparable<Check> {
        @Override
        public int compareTo(Check other) {
            return due == other.due
                    ? Long.compare(number, other.number)
                    : Long.signum(due - other.due);
        }
    }

    /**
     * Creates the service and starts its periodic check for timeouts.
     *
     * @param welcome supplies the current handshake response, which lists the members
     * @param fatal receives any exception from the periodic check
     */
    public ClientService(
            EventLoop loop,
            Supplier<NodeStatus> status,
            Supplier<Welcome> welcome,
            RequestDispatcher requests,
            Pools pools,
            Consumer<Throwable> fatal) {
        this.status = status;
        this.welcome = welcome;
        this.announcedConfiguration = status.get().membership().index();
        this.requests = requests;
        this.pools = pools;
        ticker = loop.ticker();
        clock = new RunningClock(ticker.nanoTime());
        slicedAt = ticker.nanoTime();
        appliedAt = slicedAt;
        applied = status.get().log().appliedIndex();
        answers = new MemorySemaphore(pools.answerBytes());
        authorizer()
                .onChange(() -> List.copyOf(connections).forEach(ClientConnection::rightsChanged));
        local = new LocalRequests(this, output(), pools.requests(), pools.clients());
        timer = new SweepTimer(loop, SWEEP_MS, this::tick, fatal);
    }

    /** Returns a handler for a new client connection. */
    public ChannelHandler connection(Credentials caller) {
        return new ClientConnection(this, authorizer().identify(caller), pools);
    }

    /** Sends the responses that were written since the last flush. */
    public void flush() {
        List<ClientConnection> due = dirty;
        dirty = new ArrayList<>(due.size());
        due.forEach(ClientConnection::flush);
    }

    /** Returns the number of unanswered writes. */
    public int writesWaiting() {
        return connections.stream().mapToInt(ClientConnection::writesWaiting).sum();
    }

    @Override
    public void close() {
        timer.stop();
    }

    private void tick() {
        long now = ticker.nanoTime();
        clock.advance(now);
        sweep(now);
        if (!checks.isEmpty() || local.hasWaiting()) {
            timer.hurry();
        }
    }

    /** Makes the sweeps frequent again, because something has a deadline now. */
    void expectDeadline() {
        timer.hurry();
    }

    /**
     * Sends an error for each overdue request, and closes connections whose clients have stopped
     * reading. If the cluster's configuration has changed, sends the new list of members to all
     * clients.
     */
    void sweep(long now) {
        List<ClientConnection> due = new ArrayList<>();
        while (!checks.isEmpty() && checks.first().due - now <= 0) {
            due.add(Objects.requireNonNull(checks.pollFirst()).connection);
        }
        NodeStatus current = status.get();
        if (current.machine().slices() != slices) {
            slices = current.machine().slices();
            slicedAt = now;
        }
        if (current.log().appliedIndex() != applied) {
            applied = current.log().appliedIndex();
            appliedAt = now;
        }
        due.forEach(c -> c.expire(now, current));
        local.expire(now, current);
        if (current.membership().index() != announcedConfiguration) {
            announcedConfiguration = current.membership().index();
            byte[] update = welcome.get().toByteArray();
            List.copyOf(connections).forEach(c -> c.welcome(update));
            flush();
        }
    }

    /** See {@link ClientRequest#extend}. */
    @Nullable
    ClientResponse extend(ClientRequest<?> pending, long now) {
        return pending.extend(now, slicedAt, appliedAt);
    }

    Check schedule(ClientConnection connection, long due) {
        Check check = new Check(due, checkNumber++, connection);
        checks.add(check);
        expectDeadline();
        return check;
    }

    void cancel(@Nullable Check check) {
        if (check != null) {
            checks.remove(check);
        }
    }

    RequestDispatcher requests() {
        return requests;
    }

    /** Returns the entry point for requests from within this process. */
    public LocalRequests local() {
        return local;
    }

    Authorizer authorizer() {
        return requests.services().authorizer();
    }

    ClientRequest.Arrival arrival(
            RequestOrigin origin, Caller caller, long id, int bytes, Request request) {
        long now = ticker.nanoTime();
        RequestMeter meter = Objects.requireNonNull(requests.meters().get(RequestType.of(request)));
        return new ClientRequest.Arrival(
                origin,
                new ClientRequest.Clearance(caller, request, authorizer()),
                id,
                REQUEST_BYTES + bytes,
                now,
                deadline(now, request.getTimeoutMs()),
                meter,
                origin.meter().answersTo(request),
                ticker);
    }

    void opened(ClientConnection connection) {
        connections.add(connection);
    }

    void closed(ClientConnection connection) {
        connections.remove(connection);
    }

    void dirty(ClientConnection connection) {
        dirty.add(connection);
    }

    /**
     * Returns a request's deadline on the loop's clock. {@code timeoutMs} is unsigned, and 0
     * selects the default.
     */
    long deadline(long now, int timeoutMs) {
        long timeout = timeoutMs == 0
                ? DEFAULT_TIMEOUT_NS
                : TimeUnit.MILLISECONDS.toNanos(Integer.toUnsignedLong(timeoutMs));
        return now + Math.min(timeout, MAX_TIMEOUT_NS);
    }

    /**
     * Returns whether there is space to queue another response on a connection.
     *
     * @param unsent the number of bytes that the connection has queued already
     * @param bytes the size of the response
     */
    boolean hasSpace(long unsent, int bytes) {
        return bytes <= SMALL_RESPONSE_BYTES
                || ((unsent == 0 || unsent + bytes <= answers.limit() / 4)
                        && (answers.used() == 0 || answers.used() + bytes <= answers.limit()));
    }

    ClientOutput output() {
        return new ClientOutput(requests.services().scheduler(), answers);
    }

    /** Returns how long a client may leave its socket unread, in ns. */
    long patience() {
        return answers.isShort() ? SHORT_STUCK_NS : MAX_STUCK_NS;
    }
}
