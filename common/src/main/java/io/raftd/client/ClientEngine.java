package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.tls.TlsException;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedSelectorException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of the clients in this package. It runs {@link RequestPipeline}s on one selector.
 *
 * <p>The engine has no thread of its own. Callers wait in {@link #execute}, and one of them polls
 * on behalf of all. When the polling thread's own request finishes, another waiting thread
 * continues the polling. One lock guards the pipelines, their requests and the routing table. The
 * polling thread releases the lock while it waits in the selector. Times are in ns, on the clock of
 * the {@link Network}.
 */
final class ClientEngine implements Closeable {
    /** The engine counts as idle if it has not polled for this long, in ns. */
    static final long IDLE = 1_000_000;

    /**
     * The maximum number of reads that {@link #catchUp} makes before a new request is sent. Without
     * this limit, a node that keeps sending could delay the request.
     */
    private static final int CATCH_UP_READS = 16;

    final Hello hello;

    /** The time allowed for connecting to a node, including the handshake, in ns. */
    final long dialTimeout;

    private final RoutingTable routes;
    private final ClusterMemory memory;
    private final Network network;
    private final TlsStream.@Nullable Layer tls;
    private final boolean plainPasswords;

    private final List<RequestPipeline> pipelines = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition polled = lock.newCondition();
    private boolean selecting;
    private boolean closed;
    private long now;

    /**
     * The time that this client has computed for handshakes, in ns. It does not count against a
     * node, because a JVM's first TLS handshake can take seconds on a busy machine.
     */
    long handshakeTime;

    /**
     * Creates an engine.
     *
     * @param only the id of the required cluster, or null to use the cluster found at the endpoints
     */
    ClientEngine(
            ClientOptions options,
            @Nullable UUID only,
            ClusterMemory memory,
            ByteStream.Factory sockets) {
        this(options, only, memory, networkFor(options, sockets));
    }

    /** Opens the real network, unless the options lack the TLS that an endpoint demands. */
    static Network networkFor(ClientOptions options, ByteStream.Factory sockets) {
        options.checkHttps();
        return new SocketNetwork(sockets);
    }

    ClientEngine(
            ClientOptions options, @Nullable UUID only, ClusterMemory memory, Network network) {
        this.memory = memory;
        this.network = network;
        plainPasswords = options.plainPasswords();
        now = network.nanoTime();
        tls = options.tls() == null ? null : new TlsStream.Layer(options.tls());
        ByteString required = only == null ? ByteString.EMPTY : Uuids.bytes(only);
        routes = memory.newRoutingTable(options.endpoints(), required, now);
        dialTimeout = options.dialTimeout().toNanos();
        Hello.Builder greeting =
                Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).setCluster(required);
        Login login = options.login();
        if (login != null) {
            greeting.setUser(login.user()).setPassword(login.password());
        }
        hello = greeting.build();
    }

    long nanoTime() {
        return network.nanoTime();
    }

    RoutingTable routes() {
        return routes;
    }

    /** Adds a pipeline. Call this before other threads use the engine. */
    RequestPipeline newPipeline() {
        RequestPipeline pipeline = new RequestPipeline(this);
        pipelines.add(pipeline);
        return pipeline;
    }

    ByteStream socket(Endpoint endpoint, NodeConnection connection) {
        return network.stream(endpoint, connection);
    }

    /** Adds TLS to a stream that leads to the endpoint, if this client uses TLS. */
    ByteStream secure(ByteStream stream, Endpoint endpoint) {
        return tls == null ? stream : tls.over(stream, endpoint);
    }

    boolean usesTls() {
        return tls != null;
    }

    /** Returns whether a password may be written to a connected stream. */
    boolean mayCarryPassword(ByteStream stream) {
        return usesTls() || plainPasswords || stream.isLoopback();
    }

    /** Throws unless the HELLO, which has the login, may be written to a connected stream. */
    void checkHello(ByteStream stream) throws TlsException {
        if (!hello.getUser().isEmpty() && !mayCarryPassword(stream)) {
            throw plainPassword();
        }
    }

    static TlsException plainPassword() {
        return new TlsException(
                "the password was not sent, because the connection does not use TLS",
                "add --tls DIR, or add --tls off if you trust the network"
                        + " (in Java, call withTls or withPlainPasswords)");
    }

    /** Runs requests until they finish, the thread is interrupted, or the engine is closed. */
    void execute(RequestPipeline pipeline, PendingCall... calls) {
        lock.lock();
        try {
            if (closed) {
                throw new ClosedSelectorException();
            }
            if (!selecting && nanoTime() - now > IDLE) {
                catchUp();
            }
            for (PendingCall call : calls) {
                pipeline.submit(call);
            }
            await(pipeline, calls);
            memory.remember(routes);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reads what arrived while no thread was polling. This detects connections that a node has
     * closed in the meantime. A write that was sent over such a connection would have an unknown
     * outcome.
     */
    private void catchUp() {
        try {
            boolean more = true;
            for (int i = 0; i < CATCH_UP_READS && more; i++) {
                network.await(Long.MIN_VALUE);
                more = readSelected();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await(RequestPipeline pipeline, PendingCall[] calls) {
        wakePoller();
        try {
            do {
                if (selecting) {
                    polled.await();
                } else {
                    poll(sendDue());
                }
            } while (!areFinished(calls) && !closed && !Thread.currentThread().isInterrupted());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            for (PendingCall call : calls) {
                pipeline.release(call, nanoTime());
            }
            wakePoller();
        }
    }

    private static boolean areFinished(PendingCall[] calls) {
        for (PendingCall call : calls) {
            if (!call.finished) {
                return false;
            }
        }
        return true;
    }

    private void wakePoller() {
        if (selecting) {
            wake();
        }
    }

    /**
     * Polls once, then sends any requests that were submitted during the poll. No other thread may
     * be using the engine.
     *
     * @param until tells how long to wait at most, once the requests that are due have been sent
     */
    void turn(LongSupplier until) {
        lock.lock();
        try {
            poll(Math.min(sendDue(), until.getAsLong()));
            sendDue();
            now = nanoTime();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether there was anything to read. */
    private boolean readSelected() {
        List<NodeConnection> readable = network.takeReadable();
        for (NodeConnection connection : readable) {
            now = nanoTime();
            connection.read(now);
        }
        return !readable.isEmpty();
    }

    private void poll(long until) {
        select(until);
        readSelected();
        for (RequestPipeline pipeline : pipelines) {
            // Handling an answer may have queued a retry. Send the retry now, because the next poll
            // may not happen until the caller makes another request.
            pipeline.flush();
            pipeline.checkDialTimeouts(now);
        }
    }

    /** Runs all pipelines. Returns the time at which they must run again. */
    private long sendDue() {
        now = nanoTime();
        long next = Long.MAX_VALUE;
        for (RequestPipeline pipeline : pipelines) {
            next = Math.min(next, pipeline.run(now));
        }
        return next;
    }

    private void select(long until) {
        selecting = true;
        lock.unlock();
        try {
            network.await(until);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.lock();
            selecting = false;
            now = nanoTime();
            // The other callers resume after this thread handles the events and releases the lock.
            polled.signalAll();
        }
    }

    /** Returns the polling thread's latest reading of the clock. */
    long now() {
        return now;
    }

    /** Makes the current or the next poll return without waiting. */
    void wake() {
        network.wake();
    }

    IntStream maxRequests() {
        lock.lock();
        try {
            return IntStream.of(routes.maxRequests());
        } finally {
            lock.unlock();
        }
    }

    /** Returns the id of the cluster in use, or null if the cluster is unknown or ambiguous. */
    @Nullable
    UUID cluster() {
        lock.lock();
        try {
            ByteString id = routes.cluster();
            return id.size() != Uuids.BYTES || routes.ambiguity() != null ? null : Uuids.uuid(id);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a request other than a read has been sent and has no outcome yet. */
    boolean isChanging(RequestPipeline pipeline) {
        lock.lock();
        try {
            return pipeline.isChanging();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try (network) {
            closed = true;
            while (selecting) {
                wake();
                polled.awaitUninterruptibly();
            }
            for (RequestPipeline pipeline : pipelines) {
                pipeline.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }
}
