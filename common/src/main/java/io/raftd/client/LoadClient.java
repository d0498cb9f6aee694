package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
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
 * Many requests at once over some connections, for measuring. Passive and of one thread: whoever
 * drives it calls {@link #turn} in a loop, and completions run within. What a turn's completions
 * ask for goes out together at its end, one write a connection. Requests that were not accepted, or
 * whose connection ended, are sent again until the timeout, as {@link ClusterClient} does;
 * connections follow the leader.
 */
public final class LoadClient implements Closeable {
    private final List<PinnedConnection> pinned = new ArrayList<>();
    private final ClientEngine engine;

    /** Which nodes the connections lead to. */
    public enum Aim {
        /** All to the leader. */
        LEADER,
        /** To each node in turn. */
        SPREAD,
        /** To each node in turn; what a node refuses is over, and not asked again. */
        EACH
    }

    /** Where the end of a request is told, once. */
    public interface Completion {
        /** The code, and the node's answer, empty when there is none to rely on. */
        void done(ErrorCode code, Response response, byte[] body);
    }

    /** Starts to dial; requests may be issued at once. */
    public LoadClient(ClientOptions options, int connections, Aim aim) {
        this(options, null, connections, aim);
    }

    /** As above, to that cluster only; null: to the one that the endpoints lead to. */
    public LoadClient(ClientOptions options, @Nullable UUID cluster, int connections, Aim aim) {
        engine = new ClientEngine(options, cluster, new ClusterMemory(), TcpStream.FACTORY);
        long timeout = options.timeout().toNanos();
        for (int i = 0; i < connections; i++) {
            pinned.add(new PinnedConnection(engine, i, aim, timeout));
        }
    }

    /** Sets a key's value, over one of the connections, numbered from 0. */
    public void put(int connection, ByteString key, byte[] value, Completion completion) {
        Put put = Put.newBuilder().setKey(key).build();
        pinned.get(connection).submit(Request.newBuilder().setPut(put), value, completion, now());
    }

    /** Reads a key's value, over one of the connections; linearizable unless {@code stale}. */
    public void get(int connection, ByteString key, boolean stale, Completion completion) {
        Get get = Get.newBuilder().setKey(key).setStale(stale).build();
        pinned.get(connection)
                .submit(Request.newBuilder().setGet(get), Frame.EMPTY, completion, now());
    }

    /**
     * By System.nanoTime: when the answers that are being completed came in, or when the last turn
     * ended. One reading of the clock serves all that come in together.
     */
    public long now() {
        return engine.now();
    }

    /** Ends the wait of the turn under way, or of the next one; for any thread. */
    public void wake() {
        engine.wake();
    }

    /** Requests whose end has not been told. */
    public int inFlight() {
        int sum = 0;
        for (PinnedConnection each : pinned) {
            sum += each.pipeline.inFlight();
        }
        return sum;
    }

    /**
     * Sends, waits for answers, but not beyond a time of System.nanoTime, and completes what they
     * end.
     */
    public void turn(long until) {
        long now = System.nanoTime();
        long wakeAt = Math.min(until, now + RequestPipeline.TICK);
        for (PinnedConnection each : pinned) {
            wakeAt = Math.min(wakeAt, each.maintain(now));
        }
        engine.turn(wakeAt);
    }

    /** Ends all connections; what is in flight then is never told. */
    @Override
    public void close() {
        engine.close();
    }
}
