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
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as a client sees it: one request at a time, blocking, from one thread. Learns the
 * members from any node, follows the leader, and tries again within the timeout where that is safe.
 * Connections stay open between requests. Never throws for what a cluster or a network can do: see
 * {@link Outcome}.
 */
public final class ClusterClient implements Closeable {
    private final ClientOptions options;
    private final ClientEngine engine;
    private final RequestPipeline pipeline;

    /** Dials nobody before the first request. */
    public ClusterClient(ClientOptions options) {
        this(options, null, new ClusterMemory());
    }

    /**
     * As above, to one cluster only.
     *
     * @param only that cluster; null: the one that the endpoints lead to
     * @param memory of the program's clients of the same cluster before this one
     */
    public ClusterClient(ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        this.options = options;
        engine = new ClientEngine(options, only, memory, TcpStream.FACTORY);
        pipeline = engine.newPipeline();
    }

    /**
     * The cluster that requests go to; null while none is known, or while nothing tells which of
     * several is meant.
     */
    public @Nullable UUID cluster() {
        return engine.cluster();
    }

    /** Whether a request that changes something was sent and has no outcome yet; for any thread. */
    public boolean isChanging() {
        return engine.isChanging(pipeline);
    }

    /** Sets the key's value. The response holds {@code written}. */
    public Outcome put(ByteString key, ByteString value) {
        return call(Request.newBuilder().setPut(Put.newBuilder().setKey(key)).build(), value);
    }

    /**
     * The key's value as the body, and {@code got}; NOT_FOUND when absent. Linearizable unless
     * {@code stale}.
     */
    public Outcome get(ByteString key, boolean stale) {
        Get get = Get.newBuilder().setKey(key).setStale(stale).build();
        return call(Request.newBuilder().setGet(get).build(), ByteString.EMPTY);
    }

    /** Removes the key. The response holds {@code written}. */
    public Outcome delete(ByteString key) {
        Delete delete = Delete.newBuilder().setKey(key).build();
        return call(Request.newBuilder().setDelete(delete).build(), ByteString.EMPTY);
    }

    /**
     * Sets a new value if the key is as expected, else COMPARE_FAILED. The response holds
     * {@code written}.
     */
    public Outcome compareAndSet(CompareAndSet expected, ByteString value) {
        return call(Request.newBuilder().setCompareAndSet(expected).build(), value);
    }

    /** Adds to the number that the value is. The response holds {@code written} with the sum. */
    public Outcome increment(ByteString key, long by) {
        Increment increment = Increment.newBuilder().setKey(key).setBy(by).build();
        return call(Request.newBuilder().setIncrement(increment).build(), ByteString.EMPTY);
    }

    /** One page; go on after its last key while {@code page.more}. */
    public Outcome scan(Scan scan) {
        return call(Request.newBuilder().setScan(scan).build(), ByteString.EMPTY);
    }

    /** OK when a linearizable read would be. */
    public Outcome barrier() {
        Request barrier =
                Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();
        return call(barrier, ByteString.EMPTY);
    }

    /** Hands leadership to the node with this id, or, when empty, to the best follower. */
    public Outcome transfer(String target) {
        Transfer transfer = Transfer.newBuilder().setTarget(target).build();
        return call(Request.newBuilder().setTransfer(transfer).build(), ByteString.EMPTY);
    }

    /**
     * Changes who takes part, at the leader. The response holds {@code members_changed}; what is
     * {@code unchanged} there may have been done by an attempt whose answer was lost.
     */
    public Outcome changeMembers(ChangeMembers change) {
        return call(Request.newBuilder().setChangeMembers(change).build(), ByteString.EMPTY);
    }

    /** Sends a request, without session and timeout, to whoever can serve it. */
    public Outcome call(Request request, ByteString body) {
        return call(request, body, options.timeout());
    }

    /** As {@link #call(Request, ByteString)}, within another timeout than the client's own. */
    public Outcome call(Request request, ByteString body, Duration timeout) {
        return attempt(request, body, null, timeout);
    }

    /**
     * Sends a request that changes nothing to one node, named by its id or address; NOT_FOUND when
     * there is no such node.
     */
    public Outcome ask(String node, Request request) {
        return ask(node, request, options.timeout());
    }

    /** As {@link #ask(String, Request)}, within another timeout than the client's own. */
    public Outcome ask(String node, Request request, Duration timeout) {
        return attempt(request, ByteString.EMPTY, node, timeout);
    }

    /**
     * Sends a write to one node alone, whether or not it leads, as a client that reaches no other
     * would.
     */
    public Outcome writeAt(String node, Request request, ByteString body, Duration timeout) {
        return attempt(request, body, node, timeout);
    }

    private Outcome attempt(
            Request request, ByteString body, @Nullable String node, Duration timeout) {
        long now = System.nanoTime();
        RetryingRequest attempts = new RetryingRequest(
                engine.routes(), RetryPolicy.of(request.getOpCase()), node, now, timeout.toNanos());
        execute(attempts, request, body, now + timeout.toNanos());
        return attempts.outcome();
    }

    /**
     * Sends a request that changes nothing to every node at once: the endpoints given, and all
     * members. Nodes of another cluster than the client's are asked for their status only.
     */
    public List<NodeReply> askAll(Request request) {
        return askAll(request, options.timeout());
    }

    /** As {@link #askAll(Request)}, within another timeout than the client's own. */
    public List<NodeReply> askAll(Request request, Duration timeout) {
        long now = System.nanoTime();
        Broadcast survey =
                new Broadcast(engine.routes(), request.hasStatus(), now, timeout.toNanos());
        execute(survey, request, ByteString.EMPTY, now + timeout.toNanos());
        return survey.replies();
    }

    private void execute(RequestDriver driver, Request request, ByteString body, long deadline) {
        engine.execute(
                pipeline,
                new PendingCall(driver, request.toBuilder(), body.toByteArray(), deadline));
    }

    /** Closes all connections. The pending requests of other threads finish as if interrupted. */
    @Override
    public void close() {
        engine.close();
    }
}
