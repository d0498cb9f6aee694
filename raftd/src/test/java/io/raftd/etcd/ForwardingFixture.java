package io.raftd.etcd;

import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;

import java.util.function.Function;
import java.util.function.LongSupplier;

/** Lets a simulation use a follower's {@link Forwarder}, on links that are up at once. */
public final class ForwardingFixture {
    private final Forwarder forwarder;
    private final LongSupplier clock;

    public ForwardingFixture(
            Function<ForwardingLink.Receiver, ForwardingLink> dial, LongSupplier clock) {
        this.clock = clock;
        forwarder = new Forwarder(() -> {
            LeaderConnection connection = new LeaderConnection(dial, clock, Runnable::run);
            connection.connected(FrameLimits.request(2 << 20));
            return connection;
        });
    }

    public void send(long client, Request request, LocalRequests.Receiver receiver) {
        forwarder.send(new LeaderConnection.Call(client, request, false, receiver));
    }

    public void tick(long horizon) {
        forwarder.tick(clock.getAsLong(), horizon);
    }

    boolean isQuiet() {
        return forwarder.isQuiet();
    }

    void close() {
        forwarder.close();
    }
}
