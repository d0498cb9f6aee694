package io.raftd.client;

import io.raftd.client.RoutingTable.Peer;
import io.raftd.client.RoutingTable.Way;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request to every node: at the endpoints given, and at the members that the nodes name. Each
 * is dialled at most once, all in parallel; one whose connection had been open before and ended
 * without an answer is dialled anew.
 */
final class Broadcast implements RequestDriver {
    private final RoutingTable route;
    private final boolean all;
    private final long deadline;
    private final Map<Endpoint, Visit> visits = new HashMap<>();
    private boolean interrupted;
    private List<NodeReply> replies = List.of();

    /** What became of the request at one endpoint. */
    private static final class Visit {
        boolean dialled;
        boolean sent;
        /** Another endpoint leads to the same node. */
        boolean doubled;

        @Nullable
        Outcome outcome;

        boolean isOver() {
            return doubled || outcome != null;
        }
    }

    /**
     * Starts at {@code now}, for at most {@code timeout} ns.
     *
     * @param all whether nodes of another cluster are asked, too
     */
    Broadcast(RoutingTable route, boolean all, long now, long timeout) {
        this.route = route;
        this.all = all;
        this.deadline = now + timeout;
    }

    @Override
    public RequestStep next(long now) {
        boolean over = true;
        for (Peer peer : route.peers()) {
            Visit visit = visit(peer.endpoint);
            RequestStep step = visit.isOver() ? null : advance(peer, visit);
            if (step != null && !interrupted && now < deadline) {
                return step;
            }
            over &= visit.isOver();
        }
        if (over || interrupted || now >= deadline) {
            replies = collectReplies();
            return new RequestStep.End();
        }
        return new RequestStep.Wait(deadline);
    }

    private @Nullable RequestStep advance(Peer peer, Visit visit) {
        if (!all && route.isForeign(peer) && !visit.sent) {
            String cause = route.mismatch(peer.node, peer.cluster);
            visit.outcome = failure(peer, ErrorCode.MISMATCH, cause);
            return null;
        }
        if (peer.way == Way.OPEN && !visit.sent) {
            visit.doubled = isAsked(peer);
            return visit.doubled ? null : new RequestStep.Send(peer.endpoint);
        }
        if (peer.way == Way.CLOSED && !visit.dialled) {
            visit.dialled = true;
            return new RequestStep.Dial(peer.endpoint);
        }
        visit.dialled |= peer.way == Way.DIALING;
        if (peer.way == Way.CLOSED) {
            visit.outcome = failure(peer, peer.failure, peer.cause());
        }
        return null;
    }

    private boolean isAsked(Peer one) {
        for (Peer peer : route.peers()) {
            if (peer.leadsTo(one.node, one.disk) && visit(peer.endpoint).sent) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void sent(Endpoint to, long now) {
        visit(to).sent = true;
    }

    @Override
    public void answered(Endpoint from, Response response, byte[] body, long now) {
        ErrorCode code = ErrorCode.of(response.getCode());
        visit(from).outcome =
                Outcome.answered(code == null ? ErrorCode.FAILED : code, response, body);
    }

    @Override
    public void lost(Endpoint from, boolean complete, String cause, long now) {
        visit(from).sent = false;
    }

    @Override
    public void interrupted() {
        interrupted = true;
    }

    /**
     * One for each node or endpoint, in the order in which they became known; only behind
     * {@link RequestStep.End}.
     */
    List<NodeReply> replies() {
        return replies;
    }

    private List<NodeReply> collectReplies() {
        List<NodeReply> collected = new ArrayList<>();
        for (Peer peer : route.peers()) {
            Visit visit = visit(peer.endpoint);
            if (!visit.doubled) {
                Outcome outcome = visit.outcome;
                if (outcome == null) {
                    String cause = peer.way == Way.OPEN ? "no answer in time" : peer.cause();
                    outcome = failure(peer, ErrorCode.UNREACHABLE, cause);
                }
                collected.add(new NodeReply(peer.endpoint, peer.node, outcome));
            }
        }
        return collected;
    }

    private static Outcome failure(Peer peer, ErrorCode code, String cause) {
        return Outcome.of(code, cause, List.of(new EndpointCause(peer.endpoint, cause)));
    }

    private Visit visit(Endpoint endpoint) {
        Visit visit = visits.get(endpoint);
        if (visit == null) {
            visit = new Visit();
            visits.put(endpoint, visit);
        }
        return visit;
    }
}
