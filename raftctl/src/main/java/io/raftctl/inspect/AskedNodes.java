package io.raftctl.inspect;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftd.client.ClusterClient;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Step;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a verb reads: the one that the user has named, or else all of them. A node that
 * does not answer is left out, with a warning.
 */
final class AskedNodes implements Closeable {
    private static final Request STATUS =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final Globals globals;
    private final ClusterClient client;
    private final @Nullable String named;
    private final String topic;
    private final Set<String> missing = new HashSet<>();

    /** The id of the named node, or null until it has answered. */
    private @Nullable String namedId;

    /**
     * One node's response, or why there is none.
     *
     * @param node the node's id, or its address if the id is unknown
     */
    private record Reply(String node, Outcome outcome) {
        String cause() {
            return outcome.code() == ErrorCode.INVALID
                    ? "its version of raftd cannot send them"
                    : outcome.advice().problem();
        }
    }

    /**
     * Connects to the cluster.
     *
     * @param named an id or an address, or null for all nodes
     * @param topic what is read, in the plural, such as "messages"
     */
    AskedNodes(Globals globals, @Nullable String named, String topic) {
        this.globals = globals;
        this.client = globals.clients().create();
        this.named = named;
        this.topic = topic;
    }

    /** Returns the responses by node, sorted. Fails if there is none. */
    Map<String, Response> first(Request request) {
        List<Reply> replies = send(request, globals.timeout(Globals.REQUEST_TIMEOUT));
        if (replies.stream().noneMatch(reply -> reply.outcome.ok())) {
            throw failure(replies);
        }
        return responses(replies);
    }

    /**
     * Asks again, for a verb that goes on while nodes come and go. It fails only if the user has
     * lost the right to ask.
     */
    Map<String, Response> again(Request request, Duration timeout) {
        return responses(send(request, timeout));
    }

    /** Returns the nodes that did not answer the latest request, sorted. */
    List<String> missing() {
        return missing.stream().sorted().toList();
    }

    private List<Reply> send(Request request, Duration timeout) {
        List<Reply> replies = new ArrayList<>();
        if (named == null) {
            for (NodeReply reply : Failure.checkAdmitted(client.askAll(request, timeout))) {
                String node = reply.node().isEmpty() ? reply.endpoint().toString() : reply.node();
                replies.add(new Reply(node, reply.outcome()));
            }
        } else {
            if (namedId == null) {
                namedId = Failure.check(client.ask(named, STATUS, timeout))
                        .response()
                        .getStatus()
                        .getNode();
            }
            Outcome outcome = client.ask(named, request, timeout);
            if (outcome.code() == ErrorCode.DENIED) {
                throw Failure.of(outcome);
            }
            replies.add(new Reply(namedId, outcome));
        }
        Failure.checkInterrupted();
        return replies;
    }

    private Map<String, Response> responses(List<Reply> replies) {
        Map<String, Response> found = new TreeMap<>();
        replies.stream()
                .filter(reply -> reply.outcome.ok())
                .forEach(reply -> found.put(reply.node, reply.outcome.response()));
        missing.removeAll(found.keySet());
        for (Reply reply : replies) {
            // A node that has moved is also asked at its old address.
            if (!found.containsKey(reply.node) && missing.add(reply.node)) {
                globals.warn(
                        "the " + topic + " of " + reply.node + " are missing: " + reply.cause());
            }
        }
        return found;
    }

    private Failure failure(List<Reply> replies) {
        boolean old = replies.stream().anyMatch(each -> each.outcome.code() == ErrorCode.INVALID);
        return new Failure(
                        old ? ErrorCode.FAILED : ErrorCode.UNREACHABLE,
                        "cannot read the " + topic + " of " + (named == null ? "any node" : named),
                        replies.stream()
                                .map(reply -> new Failure.Endpoint(reply.node, reply.cause()))
                                .toList())
                .withNext(
                        old
                                ? Step.of("upgrade raftd, or see what the nodes have recorded:")
                                        .command("events")
                                : GeneralSteps.CHECK_ENDPOINTS);
    }

    @Override
    public void close() {
        client.close();
    }
}
