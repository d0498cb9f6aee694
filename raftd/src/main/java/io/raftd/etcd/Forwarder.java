package io.raftd.etcd;

import io.raftd.etcd.LeaderConnection.Call;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.server.LocalRequests;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Forwards the requests of etcd's clients to one leader. Renewals and three sizes of writes each
 * have a <i>lane</i>, which is a {@link LeaderConnection} of its own. So a request waits neither in
 * a socket nor in a window behind the much larger ones of other clients.
 *
 * <p>The writes of one client must keep their order, so those that are unanswered are all in one
 * lane. A write of another size waits until they are answered, and then takes its own lane. To save
 * that round trip, a smaller write follows them if their lane has space, or if it stands before
 * another write for that lane.
 */
final class Forwarder {
    private static final int SMALL_BYTES = 2 << 10;
    private static final int MEDIUM_BYTES = 64 << 10;

    private final Supplier<LeaderConnection> connect;
    private final Map<Lane, LeaderConnection> lanes = new EnumMap<>(Lane.class);

    /** The clients that have unanswered writes. */
    private final Map<Long, Writer> writers = new HashMap<>();

    private boolean closed;

    private enum Lane {
        RENEWALS,
        SMALL,
        MEDIUM,
        LARGE;

        static Lane ofWrite(Request write) {
            int bytes = write.getSerializedSize();
            return bytes <= SMALL_BYTES ? SMALL : bytes <= MEDIUM_BYTES ? MEDIUM : LARGE;
        }
    }

    /** {@code connect} opens a new connection to the leader. */
    Forwarder(Supplier<LeaderConnection> connect) {
        this.connect = connect;
    }

    void send(Call call) {
        if (call.request().getLease().hasRenew()) {
            send(Lane.RENEWALS, call);
        } else {
            writers.computeIfAbsent(call.client(), Writer::new).add(call);
        }
    }

    private void send(Lane lane, Call call) {
        if (closed) {
            LeaderConnection.fail(call.receiver(), ErrorCode.NO_LEADER);
        } else {
            lanes.computeIfAbsent(lane, _ -> connect.get()).send(call);
        }
    }

    /**
     * Drops the requests that nobody waits for, and gives up each lane that has stalled.
     *
     * @param horizon see {@link io.raftd.node.Node#leastHorizon}
     */
    void tick(long now, long horizon) {
        new EnumMap<>(lanes).forEach((lane, connection) -> {
            if (connection.isStalled(now)) {
                lanes.remove(lane);
                connection.close();
            } else {
                connection.stretchTo(horizon);
                connection.dropUnwanted();
            }
        });
    }

    /** Returns whether {@link #tick} will find nothing to drop or to give up. */
    boolean isQuiet() {
        return lanes.values().stream().noneMatch(LeaderConnection::awaitsLeader);
    }

    /** Fails all requests that are unanswered. */
    void close() {
        closed = true;
        List.copyOf(lanes.values()).forEach(LeaderConnection::close);
    }

    /** The unanswered writes of one client. */
    private final class Writer {
        private final long client;

        /** Those that are in {@link #lane}. */
        private final Set<Sent> sent = new LinkedHashSet<>();

        /** The later ones, of which the first needs another lane. */
        private final ArrayDeque<Call> held = new ArrayDeque<>(1);

        /** How many of these need each lane. */
        private final Map<Lane, Integer> heldFor = new EnumMap<>(Lane.class);

        private Lane lane = Lane.SMALL;

        /** A lane may answer at once, which must not begin another loop over {@link #held}. */
        private boolean sending;

        Writer(long client) {
            this.client = client;
        }

        void add(Call call) {
            heldFor.merge(Lane.ofWrite(call.request()), 1, Integer::sum);
            if (call.isRetry()) {
                held.addFirst(call);
            } else {
                held.addLast(call);
            }
            sendHeld();
        }

        private void sendHeld() {
            if (sending) {
                return;
            }
            sending = true;
            while (!held.isEmpty() && enter(Lane.ofWrite(held.element().request()))) {
                Call call = held.remove();
                heldFor.merge(Lane.ofWrite(call.request()), -1, Integer::sum);
                Sent answer = new Sent(call.receiver());
                sent.add(answer);
                send(lane, new Call(client, call.request(), call.isRetry(), answer));
            }
            sending = false;
            if (sent.isEmpty()) {
                writers.remove(client, this);
            }
        }

        /**
         * Returns whether a write for the given lane can go now, in {@link #lane}. It does not
         * follow writes that the client has given up, because those are about to be dropped.
         */
        private boolean enter(Lane own) {
            lane = sent.isEmpty() ? own : lane;
            return own == lane
                    || own.compareTo(lane) < 0
                            && (heldFor.getOrDefault(lane, 0) > 0 || hasSpace())
                            && sent.stream().anyMatch(Sent::isWanted);
        }

        private boolean hasSpace() {
            LeaderConnection connection = lanes.get(lane);
            return connection != null && connection.hasSpace();
        }

        /** Passes on the answer to a write, and then sends those that have waited for it. */
        private final class Sent implements LocalRequests.Receiver {
            private final LocalRequests.Receiver receiver;

            Sent(LocalRequests.Receiver receiver) {
                this.receiver = receiver;
            }

            @Override
            public void receive(Response response, byte[] body) {
                sent.remove(this);
                receiver.receive(response, body);
                sendHeld();
            }

            @Override
            public boolean isWanted() {
                return receiver.isWanted();
            }

            @Override
            public long waitedNs() {
                return receiver.waitedNs();
            }
        }
    }
}
