package io.raftd.client;

import io.raftd.client.Peer.LinkState;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Retries one request across the nodes of a cluster until the request is served or times out.
 *
 * <p>If no suitable connection is open, the request connects to all nodes in parallel. A node that
 * answers with a temporary error is asked again only after a backoff. If a node is slow, the
 * request tries other nodes while waiting, provided that the {@link RetryPolicy} allows parallel
 * attempts. Times are in ns.
 */
final class RetryingRequest implements RequestDriver {
    /** How long to wait for a node's answer before sending the request to another node too. */
    static final long HEDGE_DELAY = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long to wait for a connection to the leader before trying other nodes. This delay does
     * not apply to reads.
     */
    static final long LEADER_WAIT = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * A write that has definitely failed is retried only if at least this much time remains. A
     * later retry might not be answered in time, which would turn a definite failure into an
     * unknown outcome. The margin is capped at a quarter of the timeout.
     */
    static final long RETRY_MARGIN = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * How long the first write of a {@link ClusterMemory#strict strict} client waits for the other
     * handshakes. It is short, because each command pays it while a member's host is down.
     */
    static final long HANDSHAKE_WAIT = TimeUnit.MILLISECONDS.toNanos(100);

    /** See {@link #isDeadEnd}. */
    private static final int REFUSALS_PER_CONNECTION = 3;

    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    private final RoutingTable routes;
    private final RetryPolicy policy;
    private final @Nullable String target;
    private final long start;
    private final long timeout;
    private final RequestOutcome result;
    private final Map<Endpoint, PeerState> asked = new HashMap<>();
    private long hedgeDelay = HEDGE_DELAY;
    private Consumer<String> onInterim = _ -> {};
    private long deadline;
    private long lastSent;

    /** The leader according to the latest redirect. */
    private @Nullable Peer namedLeader;

    private boolean asksUnconfirmed;
    private boolean expired;
    private boolean renewed;
    private @Nullable Outcome outcome;

    /** The state of this request at one peer. */
    private static final class PeerState {
        boolean waiting;
        int refusals;
        int refusalsAtRedial;
        /** The earliest time for a retry at this peer. */
        long retryAt = Long.MIN_VALUE;

        long lastAt = Long.MIN_VALUE;
        String cause = "";
    }

    /**
     * Creates a request that starts now.
     *
     * @param target the id or address of the only node to ask, or null for any node
     */
    RetryingRequest(
            RoutingTable routes,
            RetryPolicy policy,
            @Nullable String target,
            long now,
            long timeout) {
        this.routes = routes;
        this.policy = policy;
        this.target = target;
        this.start = now;
        this.timeout = timeout;
        this.deadline = now + timeout;
        this.result = new RequestOutcome(policy);
    }

    @Override
    public RequestStep next(long now) {
        if (outcome == null) {
            checkFinished(now);
        }
        if (outcome != null) {
            return new RequestStep.End();
        }
        if (expired) {
            expired = false;
            renewed = true;
            return new RequestStep.Renew();
        }
        Peer to = choose(now);
        if (to != null && isDeadEnd(to)) {
            at(to).refusalsAtRedial = at(to).refusals;
            return new RequestStep.Redial(to.endpoint);
        }
        if (to != null) {
            return new RequestStep.Send(to.endpoint);
        }
        boolean dials = !hasEnoughConnections(now);
        if (dials) {
            for (Peer peer : routes.peers()) {
                if (peer.mayDial(now) && !isBarred(peer) && !wouldWasteRelay(peer, now)) {
                    return new RequestStep.Dial(peer.endpoint);
                }
            }
        }
        return new RequestStep.Wait(nextChange(now, dials));
    }

    /** Replaces {@link #HEDGE_DELAY} for this request. */
    void hedgeAfter(long delay) {
        hedgeDelay = delay;
    }

    /** Lets the request go to unconfirmed members too. See {@link RetryPolicy#mayGoAnywhere}. */
    void askUnconfirmed(boolean allowed) {
        asksUnconfirmed = allowed;
    }

    /** Sets who is told why the timeout has started again. */
    void onInterim(Consumer<String> listener) {
        onInterim = listener;
    }

    @Override
    public long deadline(long initial) {
        return deadline;
    }

    /** Returns the final outcome. Call this only after {@link RequestStep.End}. */
    Outcome outcome() {
        if (outcome == null) {
            throw new IllegalStateException("the request is still in progress");
        }
        return outcome;
    }

    @Override
    public void sent(Endpoint to, long now) {
        if (target == null) {
            routes.settle();
        }
        if (isStrict()) {
            routes.strict(false);
        }
        result.sent();
        PeerState at = at(to);
        at.waiting = true;
        at.lastAt = now;
        lastSent = now;
    }

    @Override
    public void answered(Endpoint from, Response response, byte[] body, long now) {
        if (outcome != null) {
            return;
        }
        if (response.getInterim()) {
            deadline = now + timeout;
            lastSent = now;
            onInterim.accept(response.getMessage());
            return;
        }
        PeerState at = at(from);
        at.waiting = false;
        Advice said = WireAdvice.of(response);
        at.cause = said.toString();
        ErrorCode code = ErrorCode.of(response.getCode());
        if (routes.followRedirect(from, response)) {
            namedLeader = routes.leader();
        }
        // A node that waits to join knows nothing of the cluster, so its advice would mislead.
        boolean outsider = code == ErrorCode.NO_LEADER
                && target == null
                && routes.peer(from).cluster.isEmpty()
                && !routes.cluster().isEmpty();
        switch (result.answered(code, outsider ? Advice.of("no leader") : said)) {
            case AGAIN -> at.retryAt = now + routes.backoff(at.refusals++);
            case EXPIRED -> {
                expired = !renewed;
                if (renewed) {
                    end(result.message());
                }
            }
            case FINAL -> {
                if (result.code() == code) {
                    outcome = Outcome.answered(code, response, body);
                } else {
                    end(result.message());
                }
            }
        }
    }

    @Override
    public void lost(Endpoint from, boolean complete, Advice cause, long now) {
        PeerState at = at(from);
        at.waiting = false;
        at.cause = cause.toString();
        if (result.lost(
                        complete,
                        cause.within(
                                "the connection to " + from + " closed before an answer arrived"))
                == RequestOutcome.Verdict.FINAL) {
            end(result.message());
        }
    }

    @Override
    public void interrupted() {
        if (outcome != null) {
            return;
        }
        result.end(ErrorCode.INTERRUPTED, Advice.of("interrupted"));
        end(
                result.code() == ErrorCode.INTERRUPTED
                        ? result.message()
                        : Advice.of("interrupted after the request was sent"));
    }

    /** Returns the peer to send to now, or null. */
    private @Nullable Peer choose(long now) {
        if (isTooLateToRetry(now) || now < clusterUndecidedUntil()) {
            return null;
        }
        if (target != null) {
            Peer only = routes.find(target);
            return only != null && isFree(only, now) ? only : null;
        }
        boolean waiting = isWaiting();
        boolean sentRecently = waiting && now - lastSent < hedgeDelay;
        if (policy == RetryPolicy.ONCE ? waiting : policy == RetryPolicy.READ && sentRecently) {
            return null;
        }
        Peer leader = routes.leader();
        if (leader != null && isFree(leader, now)) {
            return leader;
        }
        return sentRecently || isLeaderConnecting(now) ? null : longestUnasked(now);
    }

    /**
     * Returns the time until which sending is delayed. The endpoints may belong to different
     * clusters, so the client waits for their handshakes before it chooses a cluster.
     *
     * <p>The delay starts when the first node reports a cluster id, not when the request starts.
     * Otherwise, on a busy machine, the delay could end before the client had read any handshake.
     */
    private long clusterUndecidedUntil() {
        if (target == null && routes.isClusterUndecided()) {
            return routes.firstNamedAt() + Math.min(HEDGE_DELAY, timeout / 4);
        }
        return isStrict() && routes.awaitsEndpoints()
                ? routes.firstNamedAt() + Math.min(HANDSHAKE_WAIT, timeout / 4)
                : Long.MIN_VALUE;
    }

    private boolean isStrict() {
        return policy == RetryPolicy.WRITE && target == null && routes.isStrict();
    }

    /**
     * Returns whether a node without a cluster keeps refusing, and no member is known. Behind a
     * load balancer or a shared name, a new connection may lead to a member.
     */
    private boolean isDeadEnd(Peer peer) {
        return target == null
                && peer.cluster.isEmpty()
                && routes.members().isEmpty()
                && at(peer).refusals - at(peer).refusalsAtRedial >= REFUSALS_PER_CONNECTION;
    }

    private boolean isTooLateToRetry(long now) {
        return policy != RetryPolicy.READ
                && result.isRefused()
                && deadline - now < Math.min(RETRY_MARGIN, timeout / 4);
    }

    /**
     * Returns whether the request needs the leader and a connection to the leader is expected soon.
     */
    private boolean isLeaderConnecting(long now) {
        Peer leader = routes.leader();
        return policy != RetryPolicy.READ
                && leader != null
                && (leader.state == LinkState.DIALING
                        ? now - leader.since < LEADER_WAIT
                        : leader.mayDial(now));
    }

    private @Nullable Peer longestUnasked(long now) {
        Peer best = null;
        for (Peer peer : routes.peers()) {
            if (isFree(peer, now) && (best == null || at(peer).lastAt < at(best).lastAt)) {
                best = peer;
            }
        }
        return best;
    }

    private boolean isFree(Peer peer, long now) {
        return isOpen(peer) && !at(peer).waiting && at(peer).retryAt <= now;
    }

    private boolean isOpen(Peer peer) {
        return peer.state == LinkState.OPEN && !isForeign(peer) && !isOffLimits(peer);
    }

    private boolean isOffLimits(Peer peer) {
        return !asksUnconfirmed && routes.isUnconfirmed(peer);
    }

    /**
     * Returns whether the peer is in the wrong cluster. A request with a {@code target} accepts any
     * cluster until the client has made its final choice of cluster.
     */
    private boolean isForeign(Peer peer) {
        return routes.isForeign(peer) && (target == null || routes.isSettled());
    }

    /**
     * Returns whether the peer is in the wrong cluster, is unconfirmed or has rejected the
     * handshake. Retrying at such a peer is pointless.
     */
    private boolean isBarred(Peer peer) {
        return isForeign(peer) || isOffLimits(peer) || peer.isBarred(start);
    }

    private boolean isWaiting() {
        for (PeerState at : asked.values()) {
            if (at.waiting) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the open connections are sufficient for now. */
    private boolean hasEnoughConnections(long now) {
        Peer best = target == null ? routes.leader() : routes.find(target);
        if (best != null && isOpen(best)) {
            return !at(best).waiting || now - lastSent < hedgeDelay;
        }
        return policy == RetryPolicy.READ
                && target == null
                && isWaiting()
                && now - lastSent < hedgeDelay;
    }

    /**
     * Returns whether the request does not need this peer yet, and a connection to it might take up
     * one of a relay's few slots.
     */
    private boolean wouldWasteRelay(Peer peer, long now) {
        Peer needed = target == null ? routes.leader() : routes.find(target);
        return peer != needed
                && !peer.wasDirect
                && now < impatientAt()
                && routes.relayFor(peer) != null
                && (needed != null && needed.failures == 0 || routes.usesRelay());
    }

    /** Returns the time from which the request connects to every node, whatever that costs. */
    private long impatientAt() {
        return start + Math.min(HEDGE_DELAY, timeout / 4);
    }

    /** Returns the time at which the next timer of this request expires. */
    private long nextChange(long now, boolean dials) {
        long open = clusterUndecidedUntil();
        long next = open > now ? Math.min(deadline, open) : deadline;
        for (Peer peer : routes.peers()) {
            long change = switch (peer.state) {
                case CLOSED ->
                    !dials || isBarred(peer)
                            ? deadline
                            : wouldWasteRelay(peer, now) ? impatientAt() : peer.redialAt;
                case DIALING -> peer.since + LEADER_WAIT;
                case OPEN -> at(peer).waiting ? lastSent + hedgeDelay : at(peer).retryAt;
            };
            if (change > now) {
                next = Math.min(next, change);
            }
        }
        return next;
    }

    /** Finishes the request if it has timed out or cannot succeed. */
    private void checkFinished(long now) {
        if (now >= deadline) {
            timeOut();
            return;
        }
        Peer barred = barred();
        if (target != null) {
            Peer only = routes.find(target);
            if (only == null && routes.isExplored()) {
                outcome = Outcome.of(
                        ErrorCode.NOT_FOUND,
                        unknownNode(target),
                        causes().stream().filter(c -> !c.cause().isEmpty()).toList());
                return;
            }
            barred = only != null && isBarred(only) ? only : barred;
        } else if (namedLeader != null && namedLeader.refusesLogin(start)) {
            barred = namedLeader;
        }
        if (barred != null && !isWaiting()) {
            endFor(barred);
        } else if (target == null && now >= clusterUndecidedUntil()) {
            Advice ambiguity = isStrict() && routes.division() != null
                    ? routes.division()
                    : routes.ambiguity();
            if (ambiguity != null) {
                outcome = Outcome.of(ErrorCode.MISMATCH, ambiguity, List.of());
            }
        }
    }

    private Advice unknownNode(String name) {
        Set<String> ids = new TreeSet<>();
        for (Peer peer : routes.peers()) {
            if (!peer.node.isEmpty()) {
                ids.add(peer.node);
            }
        }
        String problem = "no node '" + name + "'";
        return ids.isEmpty()
                ? Advice.of(problem)
                : Advice.of(
                        problem,
                        Objects.requireNonNullElse(Spelling.closest(name, ids), Phrases.or(ids)));
    }

    /** Returns a peer for which {@link #isBarred} is true if no other can serve, or else null. */
    private @Nullable Peer barred() {
        Peer barred = null;
        for (Peer peer : routes.peers()) {
            if (!isBarred(peer)) {
                return routes.refusingLogin(start);
            }
            barred = peer;
        }
        return barred;
    }

    private void endFor(Peer barred) {
        if (isForeign(barred)) {
            result.end(ErrorCode.MISMATCH, Advice.of(routes.mismatch(barred.node, barred.cluster)));
        } else if (isOffLimits(barred)) {
            result.end(
                    ErrorCode.MISMATCH,
                    Advice.of(
                            barred.node
                                    + " was not contacted, because its address is unconfirmed:"
                                    + " the node that reported it has moved, or runs on a copied"
                                    + " data directory",
                            "to use the original cluster, add -e " + barred.endpoint));
        } else {
            result.end(barred.failure, barred.cause);
        }
        end(result.message());
    }

    private void timeOut() {
        String within = " within " + Phrases.duration(timeout / MILLISECOND);
        Advice message = result.message();
        // Report "nothing changed" only if there was no leader. A node that answered "busy" may
        // still finish the requested work, such as a snapshot.
        boolean unchanged = result.isWrite() && result.code() == ErrorCode.NO_LEADER;
        Peer turningAway = turningAway();
        if (turningAway != null) {
            result.end(
                    ErrorCode.BUSY,
                    turningAway.cause.within(
                            (turningAway.node.isEmpty() ? turningAway.endpoint : turningAway.node)
                                    + " refuses the connection"));
            end(result.message());
            return;
        }
        switch (result.code()) {
            case UNREACHABLE -> endUnreachable(within);
            case UNKNOWN_OUTCOME -> end(message.within("no result" + within));

            default -> end(unchanged ? message.withoutEffect() : message);
        }
    }

    /** Returns the node that the request needs, if that node has no space for a connection. */
    private @Nullable Peer turningAway() {
        boolean redirected = result.code() == ErrorCode.NO_LEADER;
        if (!redirected && result.code() != ErrorCode.UNREACHABLE) {
            return null;
        }
        for (Peer peer : routes.peers()) {
            if (peer.failures > 0
                    && peer.failure == ErrorCode.BUSY
                    && (redirected
                            ? peer == namedLeader
                            : target == null || peer == routes.find(target))) {
                return peer;
            }
        }
        return null;
    }

    /**
     * Finishes a request that no node answered. If a peer is in the wrong cluster or has rejected
     * the handshake, reports that problem, which is more informative than a timeout.
     */
    private void endUnreachable(String within) {
        for (Peer peer : routes.peers()) {
            if (isBarred(peer) && !isWaiting()) {
                endFor(peer);
                return;
            }
        }
        Peer only = target == null ? null : routes.find(target);
        if (only != null && isAnotherOpen(only)) {
            String problem = target + " does not answer" + (isWaiting() ? within : "");
            outcome = Outcome.of(
                    ErrorCode.UNREACHABLE,
                    Advice.of(problem, Step.of("check that node, or run:").command("doctor")),
                    List.of(new EndpointCause(only.endpoint, cause(only))));
        } else {
            end(Advice.of(isWaiting() ? "no answer" + within : "no node answers"));
        }
    }

    private boolean isAnotherOpen(Peer only) {
        for (Peer peer : routes.peers()) {
            if (peer != only && isOpen(peer)) {
                return true;
            }
        }
        return false;
    }

    private void end(Advice message) {
        boolean unknown = result.code() == ErrorCode.UNKNOWN_OUTCOME;
        Advice text =
                unknown ? message.about(message.problem() + "; it may still take effect") : message;
        outcome = Outcome.of(result.code(), text, causes());
    }

    private List<EndpointCause> causes() {
        List<EndpointCause> causes = new ArrayList<>();
        for (Peer peer : routes.peers()) {
            if (!isOffLimits(peer)) {
                causes.add(new EndpointCause(peer.endpoint, cause(peer)));
            }
        }
        return causes;
    }

    private String cause(Peer peer) {
        if (peer.tooOld && result.code() == ErrorCode.MISMATCH) {
            // The outcome's message has the release and the way out.
            return "the node's raftd version is too old";
        }
        boolean redialling = at(peer).refusalsAtRedial > 0 && peer.failures == 0;
        if (peer.state != LinkState.OPEN && !redialling) {
            return peer.cause().toString();
        }
        if (isForeign(peer)) {
            return routes.mismatch(peer.node, peer.cluster);
        }
        return at(peer).waiting ? "no answer" : at(peer).cause;
    }

    private PeerState at(Peer peer) {
        return at(peer.endpoint);
    }

    private PeerState at(Endpoint endpoint) {
        PeerState at = asked.get(endpoint);
        if (at == null) {
            at = new PeerState();
            asked.put(endpoint, at);
        }
        return at;
    }
}
