package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftd.client.ClientOptions;
import io.raftd.client.LoadClient;
import io.raftd.client.LoadClient.Aim;
import io.raftd.client.LoadClient.Completion;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.Rejection;
import java.io.Closeable;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends benchmark requests to a real cluster through a {@link LoadClient}.
 *
 * <p>The client waits in an NIO selector, whose timeout has a resolution of 1 ms. That is too
 * coarse for sending requests on schedule, so a timer thread wakes the selector at the exact time.
 */
final class ClientTraffic implements Traffic, Closeable {
    private final LoadClient client;
    private final Thread alarm = new Thread(this::runAlarm, "alarm");
    private final AtomicLong wakeAt = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean closed;

    /** Makes the error for a lost lock. It is null unless the puts are fenced. */
    private @Nullable Supplier<Failure> lockLost;

    private boolean refused;

    ClientTraffic(ClientOptions options, int connections, Aim aim) {
        this(options, null, connections, aim);
    }

    /**
     * Creates a client that talks only to the cluster whose id is {@code cluster}. If the id is
     * null, the client accepts whichever cluster answers at the endpoints.
     */
    ClientTraffic(ClientOptions options, @Nullable UUID cluster, int connections, Aim aim) {
        client = new LoadClient(options, cluster, connections, aim);
        alarm.setDaemon(true);
        alarm.start();
    }

    /** Fences the puts. Once the cluster has refused one, {@link #turn} throws {@code lost}. */
    void fence(Fence fence, Supplier<Failure> lost) {
        client.fence(fence);
        lockLost = lost;
    }

    /**
     * Opens the connections by sending one read over each. Waits until every read has been answered
     * or has timed out.
     */
    void connect(int connections) {
        for (int i = 0; i < connections; i++) {
            client.get(i, KeyPicker.key(0), true, (code, response, body) -> {});
        }
        while (client.inFlight() > 0) {
            client.turn(Long.MAX_VALUE);
            Failure.checkInterrupted();
        }
    }

    @Override
    public void put(int connection, ByteString key, byte[] value, Completion completion) {
        client.put(connection, key, value, lockLost == null ? completion : watched(completion));
    }

    private Completion watched(Completion completion) {
        return (code, response, body) -> {
            refused |= response.getRejection().getCause() == Rejection.Cause.LOCK_LOST;
            completion.done(code, response, body);
        };
    }

    @Override
    public void get(int connection, ByteString key, boolean stale, Completion completion) {
        client.get(connection, key, stale, completion);
    }

    @Override
    public int inFlight() {
        return client.inFlight();
    }

    @Override
    public void turn(long until) {
        boolean sooner = until < wakeAt.get();
        wakeAt.set(until);
        if (sooner) {
            LockSupport.unpark(alarm);
        }
        client.turn(until);
        if (refused && lockLost != null) {
            throw lockLost.get();
        }
    }

    private void runAlarm() {
        while (!closed) {
            long at = wakeAt.get();
            long left = at == Long.MAX_VALUE ? at : at - System.nanoTime();
            if (left > 0) {
                LockSupport.parkNanos(this, left);
            } else if (wakeAt.compareAndSet(at, Long.MAX_VALUE)) {
                wake();
            }
        }
    }

    private synchronized void wake() {
        if (!closed) {
            client.wake();
        }
    }

    @Override
    public long now() {
        return client.now();
    }

    @Override
    public synchronized void close() {
        closed = true;
        LockSupport.unpark(alarm);
        client.close();
    }
}
