package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Delete;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Increment;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Transfer;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client of a raftd cluster. It learns the member list from any node and tracks the
 * leader. If a failed request is safe to repeat, the client retries until the timeout. Connections
 * stay open between requests. Failures of the cluster or the network are returned as an
 * {@link Outcome} and never thrown.
 *
 * <p>This class is thread-safe. Requests from different threads run concurrently over shared
 * connections.
 */
public final class ClusterClient implements Closeable {
    /** How many requests {@link #callAll} sends together. */
    private static final int IN_FLIGHT = 64;

    private volatile @Nullable Consumer<String> onInterim;
    private final ClientOptions options;
    private final ClientEngine engine;
    private final RequestPipeline pipeline;
    private volatile @Nullable Duration laterTimeout;
    private volatile boolean served;
    private volatile @Nullable Interceptor interceptor;

    /** Sees each request for a single node, and may change the request or its outcome. */
    public interface Interceptor {
        Outcome call(Request request, Function<Request, Outcome> send);
    }

    /** Creates a client. The first request opens the connections. */
    public ClusterClient(ClientOptions options) {
        this(options, null, new ClusterMemory());
    }

    /**
     * Creates a client that is restricted to one cluster.
     *
     * @param only the id of the required cluster, or null to use the cluster found at the endpoints
     * @param memory the cluster id and members learned by earlier clients in this process
     */
    public ClusterClient(ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        this(options, only, memory, ClientEngine.networkFor(options, TcpStream.FACTORY));
    }

    ClusterClient(
            ClientOptions options, @Nullable UUID only, ClusterMemory memory, Network network) {
        this.options = options;
        engine = new ClientEngine(options, only, memory, network);
        pipeline = engine.newPipeline();
    }

    /** Returns the id of the cluster in use, or null if the cluster is unknown or ambiguous. */
    public @Nullable UUID cluster() {
        return engine.cluster();
    }

    /**
     * Returns a size in bytes above which every node that has answered refuses a key and its value.
     */
    public int maxRequest() {
        return engine.maxRequests().max().orElse(Integer.MAX_VALUE);
    }

    /** Returns the size up to which every node that has answered accepts a key and its value. */
    public int smallestMaxRequest() {
        return engine.maxRequests().min().orElse(Integer.MAX_VALUE);
    }

    /**
     * Sets the default timeout of {@link #call(Request, ByteString)} for the time after its first
     * success. A long job can thus outlast a pause of the cluster, and still fails soon if the
     * cluster is down from the start.
     */
    public void setLaterTimeout(Duration timeout) {
        laterTimeout = timeout;
    }

    /** Returns whether a request that changes the cluster has been sent and has no outcome yet. */
    public boolean isChanging() {
        return engine.isChanging(pipeline);
    }

    /** Sets the key's value. The result is in the response's {@code written} field. */
    public Outcome put(ByteString key, ByteString value) {
        return call(Request.newBuilder().setPut(Put.newBuilder().setKey(key)).build(), value);
    }

    /**
     * Reads a key. The read is linearizable unless {@code stale} is set. The value is in the
     * outcome's body, and the metadata is in the response's {@code got} field. Returns NOT_FOUND if
     * the key does not exist.
     */
    public Outcome get(ByteString key, boolean stale) {
        Get get = Get.newBuilder().setKey(key).setStale(stale).build();
        return call(Request.newBuilder().setGet(get).build(), ByteString.EMPTY);
    }

    /** Removes the key. The result is in the response's {@code written} field. */
    public Outcome delete(ByteString key) {
        Delete delete = Delete.newBuilder().setKey(key).build();
        return call(Request.newBuilder().setDelete(delete).build(), ByteString.EMPTY);
    }

    /**
     * Sets a new value if the key's current state matches {@code expected}. Otherwise returns
     * COMPARE_FAILED. The result is in the response's {@code written} field.
     */
    public Outcome compareAndSet(CompareAndSet expected, ByteString value) {
        return call(Request.newBuilder().setCompareAndSet(expected).build(), value);
    }

    /** Increments an integer value. The new value is in the response's {@code written} field. */
    public Outcome increment(ByteString key, long by) {
        Increment increment = Increment.newBuilder().setKey(key).setBy(by).build();
        return call(Request.newBuilder().setIncrement(increment).build(), ByteString.EMPTY);
    }

    /**
     * Reads one page of keys. If the response has {@code page.more} set, the caller can scan again,
     * starting after the page's last key.
     */
    public Outcome scan(Scan scan) {
        return call(Request.newBuilder().setScan(scan).build(), ByteString.EMPTY);
    }

    /** Returns OK if the cluster can serve a linearizable read. */
    public Outcome barrier() {
        Request barrier =
                Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();
        return call(barrier, ByteString.EMPTY);
    }

    /** Transfers leadership to the node with this id. An empty id selects the best follower. */
    public Outcome transfer(String target) {
        Transfer transfer = Transfer.newBuilder().setTarget(target).build();
        return call(Request.newBuilder().setTransfer(transfer).build(), ByteString.EMPTY);
    }

    /**
     * Changes the membership. The result is in the response's {@code members_changed} field. If the
     * answer to a successful attempt is lost, the retry may report {@code unchanged}.
     */
    public Outcome changeMembers(ChangeMembers change) {
        return call(Request.newBuilder().setChangeMembers(change).build(), ByteString.EMPTY);
    }

    /**
     * Sends a request to a node that can serve it. The client fills in the session and the timeout.
     */
    public Outcome call(Request request, ByteString body) {
        Outcome outcome = call(request, body, defaultTimeout());
        if (outcome.ok()) {
            served = true;
        }
        return outcome;
    }

    private Duration defaultTimeout() {
        Duration later = served ? laterTimeout : null;
        return later == null ? options.timeout() : later;
    }

    /** Works like {@link #call(Request, ByteString)} with the given timeout. */
    public Outcome call(Request request, ByteString body, Duration timeout) {
        return attempt(request, body, null, timeout);
    }

    /**
     * Works like {@link #call(Request, ByteString)} for each of some requests, which must write no
     * keys. Many are in flight at once, so that they share round trips and fsyncs.
     *
     * @param to gets each request with its outcome, in order, and may throw to stop the rest
     */
    public void callAll(List<Request> requests, BiConsumer<Request, Outcome> to) {
        for (int from = 0; from < requests.size(); from += IN_FLIGHT) {
            List<Request> some =
                    requests.subList(from, Math.min(requests.size(), from + IN_FLIGHT));
            long now = engine.nanoTime();
            long timeout = defaultTimeout().toNanos();
            List<RetryingRequest> drivers = new ArrayList<>();
            PendingCall[] calls = new PendingCall[some.size()];
            for (int i = 0; i < calls.length; i++) {
                drivers.add(driver(some.get(i), null, now, timeout));
                calls[i] = new PendingCall(
                        drivers.get(i), some.get(i).toBuilder(), new byte[0], now + timeout);
            }
            engine.execute(pipeline, calls);
            for (int i = 0; i < calls.length; i++) {
                to.accept(some.get(i), drivers.get(i).outcome());
            }
        }
    }

    /**
     * Sends a read-only request to the node with this id or address. Returns NOT_FOUND if there is
     * no such node.
     */
    public Outcome ask(String node, Request request) {
        return ask(node, request, options.timeout());
    }

    /** Works like {@link #ask(String, Request)} with the given timeout. */
    public Outcome ask(String node, Request request, Duration timeout) {
        return attempt(request, ByteString.EMPTY, node, timeout);
    }

    /** Sends a write to the given node only, even if that node is not the leader. */
    public Outcome writeAt(String node, Request request, ByteString body, Duration timeout) {
        return attempt(request, body, node, timeout);
    }

    /** Passes all later requests through the interceptor, except those for all nodes. */
    public void intercept(Interceptor with) {
        interceptor = with;
    }

    private Outcome attempt(
            Request request, ByteString body, @Nullable String node, Duration timeout) {
        Interceptor first = interceptor;
        return first == null
                ? send(request, body, node, timeout)
                : first.call(request, changed -> send(changed, body, node, timeout));
    }

    private RetryingRequest driver(Request request, @Nullable String node, long now, long timeout) {
        if (engine.routes().follows() && RetryPolicy.of(request) != RetryPolicy.READ) {
            throw new IllegalStateException(
                    "a client that follows its endpoints cannot send " + request.getOpCase());
        }
        RetryingRequest retrying =
                new RetryingRequest(engine.routes(), RetryPolicy.of(request), node, now, timeout);
        retrying.askUnconfirmed(RetryPolicy.mayGoAnywhere(request));
        return retrying;
    }

    private Outcome send(
            Request request, ByteString body, @Nullable String node, Duration timeout) {
        long now = engine.nanoTime();
        RetryingRequest retrying = driver(request, node, now, timeout.toNanos());
        Consumer<String> listener = onInterim;
        Request sent = request;
        if (listener != null) {
            retrying.onInterim(listener);
            sent = request.toBuilder().setPatient(true).build();
        }
        execute(retrying, sent, body, now + timeout.toNanos());
        return retrying.outcome();
    }

    /**
     * Sends a read-only request in parallel to all configured endpoints and known members. Skips
     * nodes of other clusters unless the request is a status query.
     */
    public List<NodeReply> askAll(Request request) {
        return askAll(request, options.timeout());
    }

    /** Works like {@link #askAll(Request)} with the given timeout. */
    public List<NodeReply> askAll(Request request, Duration timeout) {
        return broadcast(request, timeout, _ -> {}).replies();
    }

    /** Works like {@link #askAll(Request, Duration)}, and also times each node's round trip. */
    public List<TimedReply> askAllTimed(Request request, Duration timeout) {
        return askAllTimed(request, timeout, _ -> {});
    }

    /**
     * Also passes each answer to {@code early} as it arrives, which must not block or use this
     * client.
     */
    public List<TimedReply> askAllTimed(
            Request request, Duration timeout, Consumer<TimedReply> early) {
        return broadcast(request, timeout, early).timedReplies();
    }

    private Broadcast broadcast(Request request, Duration timeout, Consumer<TimedReply> early) {
        long now = engine.nanoTime();
        Broadcast broadcast =
                new Broadcast(engine.routes(), request.hasStatus(), now, timeout.toNanos());
        broadcast.onAnswer(early);
        execute(broadcast, request, ByteString.EMPTY, now + timeout.toNanos());
        return broadcast;
    }

    private void execute(RequestDriver driver, Request request, ByteString body, long deadline) {
        engine.execute(
                pipeline,
                new PendingCall(driver, request.toBuilder(), body.toByteArray(), deadline));
    }

    /**
     * Lets requests outlast their timeout for as long as a node reports progress, as it does while
     * it applies a large write. {@code listener} gets each report, and must not use this client.
     */
    public void waitWhileWorking(Consumer<String> listener) {
        onInterim = listener;
    }

    /** Closes all connections. The pending requests of other threads finish as if interrupted. */
    @Override
    public void close() {
        engine.close();
    }
}
