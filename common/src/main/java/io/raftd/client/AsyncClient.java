package io.raftd.client;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A client of a raftd cluster whose calls return futures of protobuf responses. It retries failed
 * requests in the same way as the blocking {@link ClusterClient}.
 *
 * <p>One daemon thread, called the I/O thread, serves the connections, runs scheduled tasks and
 * completes the futures. Tasks and callbacks therefore must not block. This class is thread-safe.
 */
public final class AsyncClient implements Executor, Closeable {
    /** A request fails with BUSY if the unfinished requests already take this many bytes. */
    static final long MAX_PENDING_BYTES = 64 << 20;

    /** The approximate heap size of a request without its content. */
    private static final int REQUEST_BYTES = 1024;

    private static final Outcome CLOSED =
            Outcome.of(ErrorCode.INTERRUPTED, Advice.of("the client is closed"), List.of());

    final RoutingTable routes;
    final RequestPipeline pipeline;
    private final ClientEngine engine;
    private final ClusterMemory memory;
    private final Duration timeout;
    private final Thread thread = new Thread(this::run, "raftd-client");
    private final AtomicLong pendingBytes = new AtomicLong();
    private final CompletableFuture<Outcome> stopped = new CompletableFuture<>();

    /** The tasks, sorted by due time. This set is also the lock for the next two fields. */
    private final TreeSet<Task> tasks = new TreeSet<>();

    private long lastTask;
    private boolean drained;
    private volatile boolean closed;

    /** An action that is scheduled to run later. */
    public final class Task implements Comparable<Task> {
        private final long number = ++lastTask;
        private final long dueAt;
        private final Runnable action;

        private Task(long dueAt, Runnable action) {
            this.dueAt = dueAt;
            this.action = action;
        }

        /** Drops the action unless it has started. */
        public void cancel() {
            synchronized (tasks) {
                tasks.remove(this);
            }
        }

        @Override
        public int compareTo(Task other) {
            return dueAt == other.dueAt
                    ? Long.compare(number, other.number)
                    : Long.compare(dueAt, other.dueAt);
        }
    }

    /** Creates a client. The parameters are those of {@link ClusterClient}. */
    public AsyncClient(ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        engine = new ClientEngine(options, only, memory, TcpStream.FACTORY);
        this.memory = memory;
        routes = engine.routes();
        pipeline = engine.newPipeline();
        timeout = options.timeout();
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the id of the cluster in use, or null if the cluster is unknown or ambiguous. */
    public @Nullable UUID cluster() {
        return engine.cluster();
    }

    /** Sends a request to a node that can serve it. The future never fails. */
    public CompletableFuture<Outcome> call(Request request, ByteString body) {
        long bytes = (long) REQUEST_BYTES + request.getSerializedSize() + body.size();
        if (pendingBytes.getAndAdd(bytes) >= MAX_PENDING_BYTES) {
            pendingBytes.addAndGet(-bytes);
            return CompletableFuture.completedFuture(Outcome.of(
                    ErrorCode.BUSY,
                    Advice.of(
                            "too many pending requests: this client has queued "
                                    + Phrases.size(MAX_PENDING_BYTES),
                            "wait for earlier requests to finish"),
                    List.of()));
        }
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        send(request, body, timeout, RetryingRequest.HEDGE_DELAY, (outcome, _) -> {
            pendingBytes.addAndGet(-bytes);
            result.complete(outcome);
        });
        return result;
    }

    /**
     * Sends a small request, even if the limit for pending requests has been reached.
     *
     * @param patience how long to wait for a silent node before asking the other nodes too
     */
    public CompletableFuture<Outcome> callUrgently(
            Request request, Duration within, Duration patience) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        send(
                request,
                ByteString.EMPTY,
                within,
                patience.toNanos(),
                (outcome, _) -> result.complete(outcome));
        return result;
    }

    /** Receives a request's outcome, and the node that answered last (null if none answered). */
    interface Receiver {
        void done(Outcome outcome, @Nullable Endpoint node);
    }

    /** Finds a node that is up to date and in contact with a quorum. */
    void findCurrentNode(Receiver receiver) {
        Request barrier =
                Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();
        send(barrier, ByteString.EMPTY, timeout, RetryingRequest.HEDGE_DELAY, receiver);
    }

    private void send(
            Request request, ByteString body, Duration within, long hedgeDelay, Receiver receiver) {
        long now = System.nanoTime();
        RetryingRequest driver =
                new RetryingRequest(routes, RetryPolicy.of(request), null, now, within.toNanos());
        driver.hedgeAfter(hedgeDelay);
        PendingCall call = new PendingCall(
                driver, request.toBuilder(), body.toByteArray(), now + within.toNanos());
        submit(
                call,
                () -> receiver.done(
                        driver.outcome().code() == ErrorCode.INTERRUPTED
                                ? CLOSED
                                : driver.outcome(),
                        call.answeredBy));
    }

    /** Works like {@link ClusterClient#askAll(Request, Duration)}. */
    public CompletableFuture<List<NodeReply>> askAll(Request request, Duration within) {
        long now = System.nanoTime();
        Broadcast driver = new Broadcast(routes, false, now, within.toNanos());
        CompletableFuture<List<NodeReply>> result = new CompletableFuture<>();
        submit(
                new PendingCall(driver, request.toBuilder(), Frame.EMPTY, now + within.toNanos()),
                () -> result.complete(driver.replies()));
        return result;
    }

    /** Starts a call, and runs {@code then} as a task when the call has finished. */
    void submit(PendingCall call, Runnable then) {
        call.whenFinished = () -> execute(() -> {
            pipeline.release(call, System.nanoTime());
            memory.remember(routes);
            then.run();
        });
        execute(() -> {
            if (closed) {
                pipeline.release(call, System.nanoTime());
            } else if (!call.finished) {
                pipeline.submit(call);
            }
        });
    }

    /**
     * Runs an action on the I/O thread, or on this thread if the I/O thread has stopped. Actions
     * never overlap.
     */
    @Override
    public void execute(Runnable action) {
        synchronized (tasks) {
            if (drained) {
                action.run();
            } else {
                schedule(Duration.ZERO, action);
            }
        }
    }

    /** Runs an action on the I/O thread after a delay, unless the client is closed by then. */
    public Task schedule(Duration delay, Runnable action) {
        long nanos = Math.min(TimeUnit.NANOSECONDS.convert(delay), Long.MAX_VALUE / 4);
        synchronized (tasks) {
            Task task = new Task(System.nanoTime() + Math.max(0, nanos), action);
            // The I/O thread looks at the tasks before it waits.
            if (!drained
                    && tasks.add(task)
                    && Thread.currentThread() != thread
                    && tasks.first() == task) {
                engine.wake();
            }
            return task;
        }
    }

    /**
     * Returns a future that completes when the I/O thread stops. The future's value is the error
     * outcome of all requests that are made after the stop.
     */
    public CompletableFuture<Outcome> stopped() {
        return stopped.copy();
    }

    private void run() {
        try (engine) {
            while (!closed) {
                runDueTasks();
                engine.turn(this::nextDue);
            }
        } finally {
            synchronized (tasks) {
                closed = true;
                pipeline.releaseAll(System.nanoTime());
                stopped.complete(CLOSED);
                do {
                    runDueTasks();
                } while (nextDue() <= System.nanoTime());
                tasks.clear();
                drained = true;
            }
        }
    }

    private long nextDue() {
        synchronized (tasks) {
            return tasks.isEmpty() ? Long.MAX_VALUE : tasks.first().dueAt;
        }
    }

    /** Runs the tasks that are due now, but not those that they add. */
    private void runDueTasks() {
        long now = System.nanoTime();
        while (true) {
            Task task;
            synchronized (tasks) {
                if (nextDue() > now) {
                    return;
                }
                task = requireNonNull(tasks.pollFirst());
            }
            task.action.run();
        }
    }

    /** Closes all connections. Pending requests finish as if interrupted. */
    @Override
    public void close() {
        closed = true;
        engine.wake();
        if (Thread.currentThread() != thread) {
            stopped.join();
        }
    }
}
