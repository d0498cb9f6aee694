package io.raftd.client;

import io.raftd.client.Peer.LinkState;
import io.raftd.client.Peer.Route;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to every node of a cluster, and collects the replies. The request goes to the
 * configured endpoints and to the members that those endpoints report. A broadcast reuses open
 * connections and opens the missing connections in parallel.
 *
 * <p>A broadcast makes one connection attempt per endpoint, and a second one if a relay has turned
 * up since the first. If a reused connection is lost, the broadcast reconnects. If a newly opened
 * connection is lost, the broadcast gives up on that endpoint.
 */
final class Broadcast implements RequestDriver {
    private final RoutingTable routes;
    private final boolean anyCluster;
    private final long start;
    private final long deadline;
    private final Map<Endpoint, Target> targets = new HashMap<>();
    private Consumer<TimedReply> onAnswer = _ -> {};
    private boolean interrupted;
    private List<NodeReply> replies = List.of();

    /** The state of the request at one endpoint. */
    private static final class Target {
        boolean dialled;

        /** Whether the connection attempt began while a relay was known. */
        boolean hadRelay;

        boolean sent;
        long sentAt;
        long answeredAt;
        /** Whether the same node has already been asked through another endpoint. */
        boolean duplicate;

        @Nullable
        Outcome outcome;

        Contact contact = Contact.FAILED;

        boolean isDone() {
            return duplicate || outcome != null;
        }
    }

    /**
     * Creates a broadcast that starts at {@code now} and lasts at most {@code timeout} ns.
     *
     * @param anyCluster whether to ask nodes of other clusters too
     */
    Broadcast(RoutingTable routes, boolean anyCluster, long now, long timeout) {
        this.routes = routes;
        this.anyCluster = anyCluster;
        this.start = now;
        this.deadline = now + timeout;
    }

    /** Passes on each answer as it arrives, on the thread that polls. */
    void onAnswer(Consumer<TimedReply> listener) {
        onAnswer = listener;
    }

    @Override
    public RequestStep next(long now) {
        boolean done = true;
        for (Peer peer : routes.peers()) {
            Target target = target(peer.endpoint);
            if (target.dialled
                    && !target.sent
                    && !target.hadRelay
                    && peer.state == LinkState.CLOSED
                    && peer.route == Route.UNKNOWN
                    && routes.relayFor(peer) != null) {
                target.dialled = false;
                target.outcome = null;
            }
            RequestStep step = target.isDone() ? null : advance(peer, target);
            if (step != null && !interrupted && now < deadline) {
                return step;
            }
            done &= target.isDone();
        }
        if (done || interrupted || now >= deadline) {
            replies = collectReplies();
            return new RequestStep.End();
        }
        return new RequestStep.Wait(deadline);
    }

    private @Nullable RequestStep advance(Peer peer, Target target) {
        if (!anyCluster && routes.isForeign(peer) && !target.sent) {
            Advice cause = Advice.of(routes.mismatch(peer.node, peer.cluster));
            target.outcome = failure(peer, ErrorCode.MISMATCH, cause);
            return null;
        }
        if (peer.state == LinkState.OPEN && !target.sent) {
            target.duplicate = isAsked(peer);
            return target.duplicate ? null : new RequestStep.Send(peer.endpoint);
        }
        if (peer.state == LinkState.CLOSED && !target.dialled && !peer.refusesLogin(start)) {
            target.dialled = true;
            target.hadRelay = routes.relayFor(peer) != null;
            return new RequestStep.Dial(peer.endpoint);
        }
        target.dialled |= peer.state == LinkState.DIALING;
        if (peer.state == LinkState.CLOSED) {
            target.outcome = failure(peer, peer.failure, peer.cause());
        }
        return null;
    }

    private boolean isAsked(Peer one) {
        for (Peer peer : routes.peers()) {
            if (peer.leadsTo(one.node, one.disk) && target(peer.endpoint).sent) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void sent(Endpoint to, long now) {
        target(to).sent = true;
        target(to).sentAt = now;
    }

    @Override
    public void answered(Endpoint from, Response response, byte[] body, long now) {
        ErrorCode code = ErrorCode.of(response.getCode());
        Outcome outcome = Outcome.answered(code == null ? ErrorCode.FAILED : code, response, body);
        Target target = target(from);
        target.answeredAt = now;
        target.outcome = outcome;
        for (Peer peer : routes.peers()) {
            if (peer.endpoint.equals(from)) {
                onAnswer.accept(new TimedReply(
                        new NodeReply(from, peer.node, outcome),
                        target.sentAt,
                        now,
                        peer.contact(outcome.code())));
            }
        }
    }

    @Override
    public void lost(Endpoint from, boolean complete, Advice cause, long now) {
        target(from).sent = false;
    }

    @Override
    public void interrupted() {
        interrupted = true;
    }

    /**
     * Returns one reply per endpoint, in order of discovery, omitting duplicate endpoints of a
     * node. The list is empty until the broadcast has finished.
     */
    List<NodeReply> replies() {
        return replies;
    }

    /** Returns {@link #replies} with the times of each round trip. */
    List<TimedReply> timedReplies() {
        List<TimedReply> timed = new ArrayList<>();
        for (NodeReply reply : replies) {
            Target target = target(reply.endpoint());
            timed.add(new TimedReply(reply, target.sentAt, target.answeredAt, target.contact));
        }
        return timed;
    }

    private List<NodeReply> collectReplies() {
        List<NodeReply> collected = new ArrayList<>();
        for (Peer peer : routes.peers()) {
            Target target = target(peer.endpoint);
            if (!target.duplicate) {
                Outcome outcome = target.outcome;
                if (outcome == null) {
                    Advice cause = peer.state == LinkState.OPEN
                            ? Advice.of("no answer in time")
                            : peer.cause();
                    outcome = failure(peer, ErrorCode.UNREACHABLE, cause);
                }
                target.contact = peer.contact(outcome.code());
                collected.add(new NodeReply(peer.endpoint, peer.node, outcome));
            }
        }
        return collected;
    }

    private static Outcome failure(Peer peer, ErrorCode code, Advice cause) {
        return Outcome.of(code, cause, List.of(new EndpointCause(peer.endpoint, cause.toString())));
    }

    private Target target(Endpoint endpoint) {
        Target target = targets.get(endpoint);
        if (target == null) {
            target = new Target();
            targets.put(endpoint, target);
        }
        return target;
    }
}
