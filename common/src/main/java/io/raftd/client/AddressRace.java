package io.raftd.client;

import io.raftd.client.Greeting.State;
import io.raftd.protocol.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a working node behind an endpoint, whose name may have the IP addresses of several nodes.
 * The first address gets a head start. Unless a node of a cluster welcomes the client there, all
 * other addresses are tried beside it. A lesser answer, such as that of a node that waits to join,
 * counts when the others have failed, or after half the dial timeout.
 */
final class AddressRace implements Closeable {
    private final ClientEngine engine;
    private final Peer peer;
    private final NodeConnection connection;
    private final RoutedStream route;
    private final List<Greeting> attempts = new ArrayList<>();
    private final long headStartEnd;
    private final long settleAt;
    private long advancedAt;

    AddressRace(ClientEngine engine, Peer peer, NodeConnection connection) {
        this.engine = engine;
        this.peer = peer;
        this.connection = connection;
        advancedAt = engine.nanoTime();
        headStartEnd = advancedAt + Math.min(RoutedStream.HEAD_START, engine.dialTimeout / 4);
        settleAt = advancedAt + engine.dialTimeout / 2;
        route = new RoutedStream(engine, peer, connection);
        start(peer.endpoint, route);
    }

    private void start(Endpoint address, ByteStream carrier) {
        attempts.add(new Greeting(address, engine.secure(carrier, peer.endpoint), engine));
    }

    /** Advances all attempts. Returns the best one once that is known, and closes the others. */
    @Nullable
    Greeting advance() throws IOException {
        advancedAt = engine.nanoTime();
        Greeting best = attempts.getFirst();
        boolean pending = false;
        for (int i = 0; i < attempts.size(); i++) {
            Greeting attempt = attempts.get(i);
            attempt.advance();
            if (attempt.state() == State.IN_CLUSTER) {
                return choose(attempt);
            }
            if (attempt.state() != State.PENDING || advancedAt >= headStartEnd) {
                startOthers();
            }
            if (attempt.isOver()) {
                attempt.stream.close();
            }
            pending |= attempt.state() == State.PENDING;
            best = attempt.state().compareTo(best.state()) > 0 ? attempt : best;
        }
        boolean answered = best.state().compareTo(State.FAILED) > 0;
        return !pending || answered && advancedAt >= settleAt ? choose(best) : null;
    }

    private void startOthers() {
        for (Endpoint next = route.takeUntriedAddress();
                next != null;
                next = route.takeUntriedAddress()) {
            start(next, engine.socket(next, connection));
        }
    }

    private Greeting choose(Greeting winner) throws IOException {
        peer.reachedAt = winner.address;
        if (winner != attempts.getFirst()) {
            peer.connected(null);
        }
        for (Greeting attempt : attempts) {
            if (attempt != winner) {
                attempt.stream.close();
            }
        }
        attempts.retainAll(List.of(winner));
        return winner;
    }

    /** Returns the time at which {@link #advance} must be called even if no socket is ready. */
    long wakeAt() {
        long next = advancedAt < headStartEnd
                ? headStartEnd
                : advancedAt < settleAt ? settleAt : Long.MAX_VALUE;
        return attempts.getFirst().isOver() ? next : Math.min(next, route.wakeAt());
    }

    /** See {@link RoutedStream#failure}. */
    @Nullable
    IOException failure() {
        return route.failure();
    }

    @Override
    public void close() throws IOException {
        for (Greeting attempt : attempts) {
            attempt.stream.close();
        }
    }
}
