package io.raftd.client;

import io.raftd.client.PendingCall.Attempt;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries many concurrent requests, using one client session and at most one connection per
 * endpoint. Each request is tracked as a {@link PendingCall}, or "call" for short. The call's
 * {@link RequestDriver} decides each step of the request, such as connecting, sending or waiting.
 * The pipeline performs these steps, assigns sequence numbers to writes, and matches answers to
 * requests.
 *
 * <p>When a request is submitted or answered, the pipeline consults only that request's driver. It
 * consults all drivers only when a connection changes or the earliest timer expires. This class is
 * not thread-safe, so {@link ClientEngine} guards it with a lock. Times are System.nanoTime values.
 */
final class RequestPipeline {
    /** The interval at which queued requests are checked for their timeout, in ns. */
    static final long TICK = TimeUnit.MILLISECONDS.toNanos(20);

    /** A connection counts as dead after it has been silent for this long, in ns. */
    private static final long SILENCE = 2 * RetryingRequest.HEDGE_DELAY;

    private final ClientEngine engine;
    private final RoutingTable routes;

    /** Copy-on-write, because a connection may close and remove itself during an iteration. */
    private final List<NodeConnection> connections = new CopyOnWriteArrayList<>();

    private final Map<Long, PendingCall> calls = new LinkedHashMap<>();

    /** The calls that the next {@link #run} will advance. */
    private final Queue<PendingCall> due = new ArrayDeque<>();

    /** The writes that must wait because the session allows no more pending writes. */
    private final Queue<PendingCall> blocked = new ArrayDeque<>();

    private @Nullable ClientSession session;
    private long lastId;
    private long recheckAt = Long.MAX_VALUE;

    RequestPipeline(ClientEngine engine) {
        this.engine = engine;
        this.routes = engine.routes();
    }

    /** Queues a request for the next run. */
    void submit(PendingCall call) {
        call.id = ++lastId;
        calls.put(call.id, call);
        due.add(call);
    }

    int inFlight() {
        return calls.size();
    }

    /** Returns whether a request other than a read has been sent and has no outcome yet. */
    boolean isChanging() {
        for (PendingCall call : calls.values()) {
            if (call.sent && call.policy != RetryPolicy.READ) {
                return true;
            }
        }
        return false;
    }

    /** Makes the next run ask every driver for its next step. */
    void recheckAll() {
        recheckAt = Long.MIN_VALUE;
    }

    /**
     * Advances the calls that are due, then writes once to each connection. Returns the time until
     * which the engine may sleep.
     */
    long run(long now) {
        if (now >= recheckAt) {
            recheckAt = Long.MAX_VALUE;
            blocked.clear();
            due.clear();
            due.addAll(calls.values());
        }
        boolean anyFinished = false;
        while (!blocked.isEmpty() && (session == null || session.hasSpace())) {
            anyFinished |= advance(blocked.remove(), now);
        }
        // Finishing a call may add a new call to the queue. Leave new calls for the next run.
        for (int left = due.size(); left > 0; left--) {
            anyFinished |= advance(due.remove(), now);
        }
        long next = anyFinished ? now : Long.MAX_VALUE;
        for (NodeConnection connection : connections) {
            connection.flush();
            next = Math.min(next, connection.wakeAt());
        }
        return Math.min(next, recheckAt);
    }

    /**
     * Performs the driver's steps until the call must wait. Returns whether the call is finished.
     */
    // The JVM would generate a class for a switch over types, in every call of raftctl.
    @SuppressWarnings("IfChainToSwitch")
    private boolean advance(PendingCall call, long now) {
        while (!call.finished) {
            RequestStep step = call.driver.next(now);
            if (step instanceof RequestStep.Wait wait) {
                recheckAt = Math.min(recheckAt, wait.until());
                return false;
            } else if (step instanceof RequestStep.Send send) {
                if (call.policy == RetryPolicy.WRITE && !stampSession(call)) {
                    blocked.add(call);
                    recheckAt = Math.min(recheckAt, now + TICK);
                    return false;
                }
                send(call, connectionTo(send.to()), now);
            } else if (step instanceof RequestStep.Dial dial) {
                routes.dialing(dial.to(), now);
                dial(dial.to());
            } else if (step instanceof RequestStep.Redial redial) {
                redial(connectionTo(redial.to()), now);
            } else if (step instanceof RequestStep.Renew) {
                // Another write may have replaced the expired session already.
                session = session == call.session ? null : session;
                call.session = null;
            } else {
                finish(call);
            }
        }
        return true;
    }

    /**
     * Adds the session and sequence number to a write. Returns false if the session allows no more
     * pending writes.
     */
    private boolean stampSession(PendingCall call) {
        if (call.session == null) {
            if (session == null) {
                session = ClientSession.random(routes.clusterTimeMs());
            }
            if (!session.hasSpace()) {
                return false;
            }
            call.session = session;
            call.sequence = session.begin();
        }
        call.request.setSession(call.session.stamp(call.sequence));
        return true;
    }

    private void send(PendingCall call, NodeConnection to, long now) {
        Request request = call.request
                .setTimeoutMs(
                        ClientOptions.timeoutAtNode(call.driver.deadline(call.deadline) - now))
                .build();
        call.driver.sent(to.endpoint, now);
        if (!request.getAuthChange().getPassword().isEmpty() && !to.mayCarryPassword()) {
            refuse(
                    call,
                    to,
                    ErrorCode.DENIED,
                    ClientEngine.plainPassword().advice().within(to.endpoint.toString()),
                    now);
        } else if (to.accepts(request, call.body)) {
            long endOffset = to.send(FrameKind.REQUEST, call.id, request, call.body);
            call.attempts.add(new Attempt(to, endOffset, now));
            call.sent = true;
        } else {
            String limit = Phrases.size(to.maxRequest());
            Advice why = request.hasTxn()
                    ? Advice.of(
                            "the transaction exceeds the limit of " + limit,
                            "split it, or restart the nodes with a larger --max-request")
                    : Advice.of("the key and value exceed the limit of " + limit);
            refuse(call, to, ErrorCode.TOO_LARGE, why, now);
        }
    }

    /** Answers in the node's place a request that cannot be sent to it. */
    private static void refuse(
            PendingCall call, NodeConnection to, ErrorCode code, Advice why, long now) {
        Response refusal = WireAdvice.response(why).setCode(code.number()).build();
        call.driver.answered(to.endpoint, refusal, Frame.EMPTY, now);
    }

    private void finish(PendingCall call) {
        call.finished = true;
        calls.remove(call.id);
        if (call.session != null) {
            call.session.end(call.sequence);
        }
        for (Attempt attempt : call.attempts) {
            attempt.connection().abandoned(attempt.sentAt());
        }
        call.driver.finished();
        if (call.whenFinished != null) {
            call.whenFinished.run();
        }
    }

    /**
     * Cleans up when a caller stops waiting. Interrupts the call if it is unfinished. Closes any
     * silent connections, because TCP takes about 15 minutes to notice that a peer has vanished.
     * However, a silent connection stays open while it carries a request that cannot be retried.
     */
    void release(PendingCall call, long now) {
        if (!call.finished) {
            call.driver.interrupted();
            advance(call, now);
        }
        for (NodeConnection connection : connections) {
            if (connection.isSilentSince(now - SILENCE) && !carriesUnrepeatable(connection)) {
                connection.timeOut("no answer");
            }
        }
    }

    private boolean carriesUnrepeatable(NodeConnection connection) {
        for (PendingCall call : calls.values()) {
            if (call.policy == RetryPolicy.ONCE && call.attemptOn(connection) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Sends a request to each node that still owes the call an answer, and ignores the replies. */
    void followUp(PendingCall call, Request request) {
        for (Attempt attempt : call.attempts) {
            attempt.connection().send(FrameKind.REQUEST, ++lastId, request, Frame.EMPTY);
        }
    }

    /** Interrupts all calls. */
    void releaseAll(long now) {
        for (PendingCall call : List.copyOf(calls.values())) {
            release(call, now);
        }
    }

    NodeConnection dial(Endpoint endpoint) {
        NodeConnection connection = new NodeConnection(endpoint, this, engine);
        connections.add(connection);
        return connection;
    }

    private void redial(NodeConnection connection, long now) {
        for (PendingCall call : calls.values()) {
            if (call.attemptOn(connection) >= 0) {
                return;
            }
        }
        connection.close();
        routes.dialing(connection.endpoint, now);
        dial(connection.endpoint);
    }

    private NodeConnection connectionTo(Endpoint endpoint) {
        for (NodeConnection connection : connections) {
            if (connection.endpoint.equals(endpoint)) {
                return connection;
            }
        }
        throw new IllegalStateException("no open connection to " + endpoint);
    }

    void flush() {
        for (NodeConnection connection : connections) {
            connection.flush();
        }
    }

    void checkDialTimeouts(long now) {
        for (NodeConnection connection : connections) {
            connection.checkDialTimeout(now);
        }
    }

    void opened(Endpoint endpoint, Welcome welcome, long now) {
        routes.opened(endpoint, welcome, now);
        recheckAll();
    }

    void membersChanged(Endpoint endpoint, Welcome welcome) {
        routes.heard(endpoint, welcome);
        recheckAll();
    }

    /** Passes an answer to its request's driver. Ignores answers to finished requests. */
    void answered(NodeConnection from, long id, Response response, byte[] body, long now) {
        routes.clusterTime(from.endpoint, response.getClusterTimeMs());
        PendingCall call = calls.get(id);
        int attempt = call == null ? -1 : call.attemptOn(from);
        if (call != null && attempt >= 0) {
            if (call.driver.isLastAnswer(response)) {
                call.attempts.remove(attempt);
            }
            call.answeredBy = from.endpoint;
            call.driver.answered(from.endpoint, response, body, now);
            advance(call, now);
        }
    }

    /** Reports every unanswered attempt on a failed connection as lost. */
    void failed(NodeConnection connection, ErrorCode code, Advice cause) {
        long now = engine.nanoTime();
        routes.failed(connection.endpoint, code, cause, now);
        for (PendingCall call : calls.values()) {
            int attempt = call.attemptOn(connection);
            if (attempt >= 0) {
                boolean complete =
                        connection.written() >= call.attempts.remove(attempt).endOffset();
                call.driver.lost(connection.endpoint, complete, cause, now);
            }
        }
        recheckAll();
    }

    void timedOut(Endpoint endpoint) {
        routes.peer(endpoint).silent = true;
    }

    void remove(NodeConnection connection) {
        connections.remove(connection);
    }

    void close() {
        for (NodeConnection connection : connections) {
            connection.close();
        }
    }
}
