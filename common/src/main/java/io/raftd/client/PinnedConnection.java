package io.raftd.client;

import io.raftd.client.LoadClient.Aim;
import io.raftd.client.LoadClient.Completion;
import io.raftd.client.RequestOutcome.Verdict;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the fixed number of connections that a benchmark client ({@link LoadClient}) uses. This
 * class owns a {@link RequestPipeline}, and keeps that pipeline connected to a single node. The
 * {@link Aim} selects the node.
 *
 * <p>To move to a new leader, the pipeline waits for its pending answers and then reconnects. If
 * the connection fails, or stays silent for half the request timeout, the unanswered requests are
 * retried on the next node. All requests share one backoff timer. Times are in ns.
 */
final class PinnedConnection {
    final RequestPipeline pipeline;

    private final int index;
    private final Aim aim;
    private final RoutingTable routes;
    private final long timeout;
    private @Nullable NodeConnection connection;
    private State state = State.DIALING;
    private int unanswered;
    private long busySince;

    /** The end of the current backoff. */
    private long resumeAt = Long.MIN_VALUE;

    /**
     * Counts failed connections, temporary errors and connections to the wrong node. Resets when a
     * request is served.
     */
    private int failures;

    /**
     * The number of times that this pipeline has given up on a node. It determines which node to
     * try next, unless the pipeline is following a known leader.
     */
    private int rotation;

    private enum State {
        DIALING,
        READY,
        MOVING,
        /** The node has refused the login a moment ago, so requests fail without being sent. */
        DENIED
    }

    PinnedConnection(ClientEngine engine, int index, Aim aim, long timeout) {
        this.pipeline = engine.newPipeline();
        this.routes = engine.routes();
        this.index = index;
        this.aim = aim;
        this.timeout = timeout;
    }

    void submit(Request.Builder request, byte[] body, Completion completion, long now) {
        Driver driver = new Driver(RetryPolicy.of(request), completion, now + timeout);
        pipeline.submit(new PendingCall(driver, request, body, driver.deadline));
    }

    /**
     * Opens or replaces the connection if needed. Returns the time when the backoff ends, or
     * Long.MAX_VALUE if there is no backoff.
     */
    long maintain(long now) {
        if (connection != null) {
            check(connection, now);
        }
        if (connection == null && now >= resumeAt) {
            Peer leader = routes.leader();
            Peer next = peer(aim == Aim.LEADER ? rotation : index + rotation);
            Peer chosen = aim == Aim.LEADER && leader != null ? leader : next;
            if (chosen.refusesLogin(now)) {
                state = State.DENIED;
                pipeline.recheckAll();
            } else {
                connection = pipeline.dial(chosen.endpoint);
                state = State.DIALING;
            }
        }
        return now < resumeAt ? resumeAt : Long.MAX_VALUE;
    }

    private void check(NodeConnection current, long now) {
        Welcome welcome = current.welcome();
        if (state == State.DIALING && welcome != null && !current.isClosed()) {
            opened(current, welcome, now);
        }
        if (unanswered > 0 && now - Math.max(busySince, current.lastAnswerAt()) > timeout / 2) {
            current.fail(ErrorCode.UNREACHABLE, Advice.of("no answer within half of the timeout"));
        }
        if (current.isClosed()) {
            connection = null;
            rotation++;
            resumeAt = now + routes.backoff(failures++);
        } else if (state == State.MOVING && unanswered == 0 && now >= resumeAt) {
            current.close();
            connection = null;
            rotation += aim == Aim.LEADER && routes.leader() == null ? 1 : 0;
        }
    }

    private void opened(NodeConnection current, Welcome welcome, long now) {
        routes.settle();
        String mismatch = routes.mismatch(welcome);
        if (mismatch != null) {
            current.fail(ErrorCode.MISMATCH, Advice.of(mismatch));
        } else if (isWrongNode(current.endpoint)) {
            state = State.MOVING;
            resumeAt = failures++ == 0 ? now : now + routes.backoff(failures);
        } else {
            state = State.READY;
            pipeline.recheckAll();
        }
    }

    private boolean isWrongNode(Endpoint endpoint) {
        Peer wanted = aim == Aim.LEADER ? routes.leader() : rotation == 0 ? peer(index) : null;
        return wanted != null && !wanted.endpoint.equals(endpoint);
    }

    private Peer peer(int number) {
        List<Peer> peers = routes.peers().stream()
                .filter(peer -> !routes.isUnconfirmed(peer))
                .toList();
        return peers.get(number % peers.size());
    }

    private void refused(Endpoint from, Response response, long now) {
        if (routes.followRedirect(from, response)
                && aim == Aim.LEADER
                && (routes.leader() == null || isWrongNode(from))) {
            state = State.MOVING;
        }
        // Further errors during a backoff do not count as new failures.
        if (now >= resumeAt) {
            resumeAt = now + routes.backoff(failures++);
        }
    }

    /** Sends a single request over the connection, and retries until there is an outcome. */
    private final class Driver implements RequestDriver {
        private final RequestOutcome outcome;
        private final Completion completion;
        private final long deadline;
        private Verdict verdict = Verdict.AGAIN;
        private boolean waiting;
        private Response answer = Response.getDefaultInstance();
        private byte[] answerBody = Frame.EMPTY;

        Driver(RetryPolicy policy, Completion completion, long deadline) {
            this.outcome = new RequestOutcome(policy);
            this.completion = completion;
            this.deadline = deadline;
        }

        @Override
        public RequestStep next(long now) {
            if (verdict == Verdict.EXPIRED) {
                verdict = Verdict.FINAL;
                return new RequestStep.Renew();
            }
            if (verdict == Verdict.AGAIN && state == State.DENIED) {
                verdict = outcome.end(ErrorCode.DENIED, Advice.of("the login was refused"));
            }
            if (verdict == Verdict.FINAL || now >= deadline) {
                return new RequestStep.End();
            }
            // Wait at least one tick, so that the pipeline handles timeouts in batches.
            long timeoutAt = Math.max(deadline, now + RequestPipeline.TICK);
            if (waiting || state != State.READY || connection == null || connection.isClosed()) {
                return new RequestStep.Wait(timeoutAt);
            }
            return now < resumeAt
                    ? new RequestStep.Wait(Math.min(resumeAt, timeoutAt))
                    : new RequestStep.Send(connection.endpoint);
        }

        @Override
        public void sent(Endpoint to, long now) {
            outcome.sent();
            waiting = true;
            if (unanswered++ == 0) {
                busySince = now;
            }
        }

        @Override
        public void answered(Endpoint from, Response response, byte[] body, long now) {
            stopWaiting();
            ErrorCode code = ErrorCode.of(response.getCode());
            verdict = outcome.answered(code, WireAdvice.of(response));
            if (verdict != Verdict.AGAIN) {
                failures = 0;
                answer = code == outcome.code() ? response : answer;
                answerBody = body;
            } else if (aim == Aim.EACH) {
                verdict = Verdict.FINAL;
            } else {
                refused(from, response, now);
            }
        }

        @Override
        public void lost(Endpoint from, boolean complete, Advice cause, long now) {
            stopWaiting();
            verdict = outcome.lost(complete, cause);
        }

        @Override
        public void interrupted() {
            verdict = outcome.end(ErrorCode.INTERRUPTED, Advice.of("interrupted"));
        }

        @Override
        public void finished() {
            stopWaiting();
            completion.done(outcome.code(), answer, answerBody);
        }

        private void stopWaiting() {
            unanswered -= waiting ? 1 : 0;
            waiting = false;
        }
    }
}
