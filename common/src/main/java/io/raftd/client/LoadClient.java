package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A benchmark client that keeps many requests in flight over a fixed number of connections. If a
 * request is lost or gets a temporary error, the client retries it until the timeout.
 *
 * <p>One thread must own the client and call {@link #turn} in a loop. Each call is one "turn".
 * {@link Completion} callbacks run during a turn and may submit more requests. Those requests are
 * sent at the end of the turn, with one socket write per connection.
 */
public final class LoadClient implements Closeable {
    private final List<PinnedConnection> pinned = new ArrayList<>();
    private final ClientEngine engine;
    private @Nullable Fence fence;

    /** Selects the nodes to connect to. */
    public enum Aim {
        /** All connections go to the current leader. */
        LEADER,
        /** The connections are spread evenly over the nodes. */
        SPREAD,
        /** Like {@link #SPREAD}, but a request is not retried if the node answers with an error. */
        EACH
    }

    /** A callback that runs once when a request finishes. */
    public interface Completion {
        /** Receives the result. The response is empty if no node gave a definite answer. */
        void done(ErrorCode code, Response response, byte[] body);
    }

    /** Creates a client that connects on its first turn. Requests may be submitted immediately. */
    public LoadClient(ClientOptions options, int connections, Aim aim) {
        this(options, null, connections, aim);
    }

    /**
     * Creates a client for the given cluster. If {@code cluster} is null, the client uses whichever
     * cluster it finds at the endpoints.
     */
    public LoadClient(ClientOptions options, @Nullable UUID cluster, int connections, Aim aim) {
        engine = new ClientEngine(options, cluster, new ClusterMemory(), TcpStream.FACTORY);
        long timeout = options.timeout().toNanos();
        for (int i = 0; i < connections; i++) {
            pinned.add(new PinnedConnection(engine, i, aim, timeout));
        }
    }

    /** Makes all later puts depend on a lock. */
    public void fence(Fence with) {
        fence = with;
    }

    /** Sets a key's value over the given connection. Connections are numbered from 0. */
    public void put(int connection, ByteString key, byte[] value, Completion completion) {
        Put put = Put.newBuilder().setKey(key).build();
        Request.Builder request = Request.newBuilder().setPut(put);
        if (fence != null) {
            request.setFence(fence);
        }
        pinned.get(connection).submit(request, value, completion, now());
    }

    /** Reads a key over the given connection, linearizably unless {@code stale} is set. */
    public void get(int connection, ByteString key, boolean stale, Completion completion) {
        Get get = Get.newBuilder().setKey(key).setStale(stale).build();
        pinned.get(connection)
                .submit(Request.newBuilder().setGet(get), Frame.EMPTY, completion, now());
    }

    /**
     * Returns a cached System.nanoTime value. Inside a callback, the value is the time when the
     * current batch of answers arrived. Elsewhere, it is the time when the last turn ended.
     */
    public long now() {
        return engine.now();
    }

    /** Makes the current or the next turn return without waiting. Any thread may call this. */
    public void wake() {
        engine.wake();
    }

    /** Returns the number of requests whose completion has not run yet. */
    public int inFlight() {
        int sum = 0;
        for (PinnedConnection each : pinned) {
            sum += each.pipeline.inFlight();
        }
        return sum;
    }

    /**
     * Sends queued requests, waits for answers, and runs completions. Waits at most until the given
     * System.nanoTime value.
     */
    public void turn(long until) {
        long now = System.nanoTime();
        long wakeAt = Math.min(until, now + RequestPipeline.TICK);
        for (PinnedConnection each : pinned) {
            wakeAt = Math.min(wakeAt, each.maintain(now));
        }
        long latest = wakeAt;
        engine.turn(() -> latest);
    }

    /** Closes all connections. The completions of pending requests never run. */
    @Override
    public void close() {
        engine.close();
    }
}
