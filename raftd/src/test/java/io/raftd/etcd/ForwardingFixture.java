package io.raftd.etcd;

import static java.util.Objects.requireNonNull;

import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A follower's connections to its leader, one for each lane, on the links of a simulation. */
public final class ForwardingFixture {
    private final Map<ForwardingLane, LeaderConnection> lanes = new EnumMap<>(ForwardingLane.class);

    public ForwardingFixture(
            Function<ForwardingLink.Receiver, ForwardingLink> dial, LongSupplier clock) {
        ReplicaId leader = new ReplicaId("leader", new UUID(1, 1));
        for (ForwardingLane lane : ForwardingLane.values()) {
            LeaderConnection connection = new LeaderConnection(leader, dial, clock, Runnable::run);
            connection.connected(FrameLimits.request(2 << 20));
            lanes.put(lane, connection);
        }
    }

    public void send(long client, Request request, LocalRequests.Receiver receiver) {
        requireNonNull(lanes.get(ForwardingLane.of(request)))
                .send(new LeaderConnection.Call(client, request, false, receiver));
    }

    public void dropUnwanted() {
        lanes.values().forEach(LeaderConnection::dropUnwanted);
    }
}
