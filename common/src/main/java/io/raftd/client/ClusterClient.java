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
 * A blocking client of a raftd cluster. It learns the members from any node, follows the leader,
 * and retries within the timeout when that is safe. Connections stay open between requests. Cluster
 * and network failures are returned as an {@link Outcome} and never thrown.
 *
 * <p>This class is thread-safe. The requests of several threads are in flight together and share
 * the connections.
 */
public final class ClusterClient implements Closeable {
    private final ClientOptions options;
    private final ClientEngine engine;
    private final RequestPipeline pipeline;

    /** Creates a client. The first request opens the connections. */
    public ClusterClient(ClientOptions options) {
        this(options, null, new ClusterMemory());
    }

    /**
     * Creates a client that is restricted to one cluster.
     *
     * @param only the required cluster, or null for the cluster that the endpoints lead to
     * @param memory the cluster id and members that earlier clients of this program have learned
     */
    public ClusterClient(ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        this.options = options;
        engine = new ClientEngine(options, only, memory, TcpStream.FACTORY);
        pipeline = engine.newPipeline();
    }

    /** Returns the cluster that requests go to, or null if it is unknown or ambiguous. */
    public @Nullable UUID cluster() {
        return engine.cluster();
    }

    /** Returns whether a request that changes the cluster has been sent and has no outcome yet. */
    public boolean isChanging() {
        return engine.isChanging(pipeline);
    }

    /** Sets the key's value. The response holds {@code written}. */
    public Outcome put(ByteString key, ByteString value) {
        return call(Request.newBuilder().setPut(Put.newBuilder().setKey(key)).build(), value);
    }

    /**
     * Reads a key, linearizably unless {@code stale} is set. The body is the value, and the
     * response holds {@code got}. A missing key gives NOT_FOUND.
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
     * Sets a new value if the key is as expected, and otherwise returns COMPARE_FAILED. The
     * response holds {@code written}.
     */
    public Outcome compareAndSet(CompareAndSet expected, ByteString value) {
        return call(Request.newBuilder().setCompareAndSet(expected).build(), value);
    }

    /** Increments an integer value. The response holds {@code written} with the new value. */
    public Outcome increment(ByteString key, long by) {
        Increment increment = Increment.newBuilder().setKey(key).setBy(by).build();
        return call(Request.newBuilder().setIncrement(increment).build(), ByteString.EMPTY);
    }

    /** Reads one page of keys. If {@code page.more} is set, continue after the page's last key. */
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
     * Changes the membership. The response holds {@code members_changed}. If an attempt makes the
     * change but its answer is lost, the retry may report {@code unchanged}.
     */
    public Outcome changeMembers(ChangeMembers change) {
        return call(Request.newBuilder().setChangeMembers(change).build(), ByteString.EMPTY);
    }

    /**
     * Sends a request to a node that can serve it. The client fills in the session and the timeout.
     */
    public Outcome call(Request request, ByteString body) {
        return call(request, body, options.timeout());
    }

    /** Works like {@link #call(Request, ByteString)} with the given timeout. */
    public Outcome call(Request request, ByteString body, Duration timeout) {
        return attempt(request, body, null, timeout);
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

    private Outcome attempt(
            Request request, ByteString body, @Nullable String node, Duration timeout) {
        long now = System.nanoTime();
        RetryingRequest retrying = new RetryingRequest(
                engine.routes(), RetryPolicy.of(request.getOpCase()), node, now, timeout.toNanos());
        execute(retrying, request, body, now + timeout.toNanos());
        return retrying.outcome();
    }

    /**
     * Sends a read-only request to all endpoints and members in parallel. Nodes of another cluster
     * receive only status requests.
     */
    public List<NodeReply> askAll(Request request) {
        return askAll(request, options.timeout());
    }

    /** Works like {@link #askAll(Request)} with the given timeout. */
    public List<NodeReply> askAll(Request request, Duration timeout) {
        long now = System.nanoTime();
        Broadcast broadcast =
                new Broadcast(engine.routes(), request.hasStatus(), now, timeout.toNanos());
        execute(broadcast, request, ByteString.EMPTY, now + timeout.toNanos());
        return broadcast.replies();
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
