package io.raftctl.health.inspect;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;
import java.io.Closeable;
import java.time.Duration;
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
    private final Globals globals;
    private final ClusterProbe probe;
    private final @Nullable String named;
    private final String topic;

    /** The addresses of the nodes to ask, by their {@link FoundNodes#label}. */
    private final Map<String, String> addresses = new TreeMap<>();

    /** When each node's process started, by its own clock and by its label. */
    private final Map<String, Long> startedMs = new TreeMap<>();

    /** Why a node has not answered the latest request, by its label. */
    private final Map<String, String> missing = new TreeMap<>();

    /**
     * Connects to the cluster.
     *
     * @param named an id or an address, or null for all nodes
     * @param topic what is read, in the plural, such as "messages"
     * @param staysOpen whether the verb will ask {@link #again}
     */
    AskedNodes(Globals globals, @Nullable String named, String topic, boolean staysOpen) {
        this.globals = globals;
        this.probe = staysOpen
                ? ClusterProbe.following(globals, globals.timeout(Globals.REQUEST_TIMEOUT))
                : new ClusterProbe(globals);
        this.named = named;
        this.topic = topic;
    }

    /** Returns the responses by node, sorted. Fails if there is none. */
    Map<String, Response> first(Request request) {
        Duration timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        FoundNodes found = FoundNodes.poll(probe, timeout, named);
        choose(found, named == null ? found.all() : List.of(found.find(named)));
        Map<String, Response> responses = send(request, timeout);
        if (responses.isEmpty()) {
            throw failure();
        }
        warnExcept(Set.of());
        return responses;
    }

    /**
     * Asks again, for a verb that goes on while nodes come and go. It fails only if the user has
     * lost the right to ask.
     */
    Map<String, Response> again(Request request, Duration timeout) {
        Set<String> told = Set.copyOf(missing.keySet());
        missing.clear();
        FoundNodes found = named == null ? FoundNodes.of(probe, probe.statuses(timeout)) : null;
        if (found != null && found.view().isAnswered()) {
            choose(found, found.all());
        } else if (found != null) {
            addresses.keySet().forEach(node -> missing.put(node, "no node answers"));
        }
        Map<String, Response> responses = send(request, timeout);
        warnExcept(told);
        return responses;
    }

    /** Returns the nodes that did not answer the latest request, sorted. */
    List<String> missing() {
        return List.copyOf(missing.keySet());
    }

    /** Returns when the nodes that have answered started, each by its own clock. */
    Map<String, Long> startedMs() {
        return startedMs;
    }

    private void choose(FoundNodes found, List<NodeView> nodes) {
        addresses.clear();
        for (NodeView node : nodes) {
            addresses.put(found.label(node), found.addressOf(node));
            Status status = node.status();
            if (status != null) {
                startedMs.put(found.label(node), status.getWallTimeMs() - status.getUptimeMs());
            } else {
                missing.put(found.label(node), node.advice().problem());
            }
        }
    }

    /** Asks the nodes that are not missing already. */
    private Map<String, Response> send(Request request, Duration timeout) {
        Map<String, Response> responses = new TreeMap<>();
        addresses.forEach((node, address) -> {
            if (missing.containsKey(node)) {
                return;
            }
            Outcome outcome = probe.client().ask(address, request, timeout);
            Failure.checkInterrupted();
            if (outcome.ok()) {
                responses.put(node, outcome.response());
            } else if (outcome.code() == ErrorCode.DENIED) {
                throw Failure.of(outcome);
            } else {
                missing.put(node, outcome.advice().problem());
            }
        });
        return responses;
    }

    private void warnExcept(Set<String> told) {
        missing.forEach((node, cause) -> {
            if (!told.contains(node)) {
                globals.warn("the " + topic + " of " + node + " are missing: " + cause);
            }
        });
    }

    private Failure failure() {
        return new Failure(
                        ErrorCode.UNREACHABLE,
                        "cannot read the " + topic + " of " + (named == null ? "any node" : named),
                        missing.entrySet().stream()
                                .map(node -> new Failure.Endpoint(node.getKey(), node.getValue()))
                                .toList())
                .withNext(Step.run("doctor"));
    }

    @Override
    public void close() {
        probe.close();
    }
}
