package io.raftctl.health.clients;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Activity;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code raftctl clients}: who uses the cluster, the busiest first. */
public final class ClientsCommand extends Verb {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Listing.Shape<ClientRate> SHAPE = new Listing.Shape<>(
            "clients",
            List.of(
                    Column.of("NAME", client -> client.name().isEmpty() ? null : client.nameText()),
                    Column.narrow("FROM", ClientRate::from),
                    Column.wide(
                            "FROM",
                            client -> client.hosts().size() > 1
                                    ? String.join(",", client.hosts())
                                    : client.from()),
                    Column.of("CONNS", ClientRate::connections),
                    Column.of("NEW/S", client -> Math.round(client.newConnections())),
                    Column.of("READS/S", client -> Math.round(client.reads())),
                    Column.of("WRITES/S", client -> Math.round(client.writes())),
                    Column.of("IN/S", client -> size(client.receivedBytes())),
                    Column.of("OUT/S", client -> size(client.sentBytes())),
                    Column.wide("WATCHES", ClientRate::watches),
                    Column.of("REFUSED/S", client -> Math.round(client.refused()))),
            ClientsCommand::json);

    /** Why a node's clients are not counted, by its name. */
    private final Map<String, String> missing = new TreeMap<>();

    public ClientsCommand() {
        super(Effect.READS_CLUSTER, """
                Show the cluster's clients, busiest first
                Measures the traffic for one second, on all nodes and for all protocols. A client is
                identified by its user name, the name in its certificate, or else its host. Clients
                are ranked by the bytes that they send and receive, plus 1 KiB for each request and
                open connection, and 10 KiB for each new connection. This command's own connections
                count too.
                $ raftctl clients
                $ raftctl clients -o json
                """);
    }

    @Override
    protected void run() {
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        Map<NodeView, NodeActivity> nodes = new LinkedHashMap<>();
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            for (NodeView node : probe.view(Inquiry.STATUS).members()) {
                Activity first = ask(probe, node);
                if (first != null) {
                    nodes.put(node, new NodeActivity(null, first));
                }
            }
            if (!nodes.isEmpty()) {
                globals().pause(INTERVAL);
            }
            for (NodeView node : List.copyOf(nodes.keySet())) {
                Activity second = ask(probe, node);
                nodes.computeIfPresent(
                        node, (same, first) -> second == null ? null : first.then(second));
            }
        }
        print(nodes);
    }

    private @Nullable Activity ask(ClusterProbe probe, NodeView node) {
        if (!node.isReachable()) {
            missing.put(node.name(), String.valueOf(node.error()));
            return null;
        }
        Outcome outcome = probe.client().ask(node.address(), NodeActivity.request(false));
        Failure.checkInterrupted();
        if (!outcome.ok()) {
            missing.put(node.name(), outcome.message());
        }
        return outcome.ok() ? outcome.response().getActivity() : null;
    }

    private void print(Map<NodeView, NodeActivity> nodes) {
        List<String> reasons = missing.entrySet().stream()
                .map(node -> node.getKey() + ": " + node.getValue())
                .toList();
        if (nodes.isEmpty()) {
            throw new Failure(ErrorCode.FAILED, "no node reported its clients")
                    .withDetails(reasons)
                    .withNext(Step.run("status"));
        }
        reasons.forEach(reason -> globals().say("Not showing the clients of " + reason));
        Listing<ClientRate> listing = globals().output().listing(SHAPE);
        listing.add(ClientRate.of(nodes.values()));
        listing.end(json -> json.strings("missingNodes", missing.keySet()));
    }

    private static String size(double bytes) {
        return Text.size(Math.round(bytes));
    }

    private static void json(Json json, ClientRate client) {
        json.put("name", client.name().isEmpty() ? null : client.name())
                .strings("hosts", client.hosts())
                .put("connections", client.connections())
                .put("newConnectionsPerSecond", Math.round(client.newConnections()))
                .put("readsPerSecond", Math.round(client.reads()))
                .put("writesPerSecond", Math.round(client.writes()))
                .put("receivedBytesPerSecond", Math.round(client.receivedBytes()))
                .put("sentBytesPerSecond", Math.round(client.sentBytes()))
                .put("watches", client.watches())
                .put("refusedPerSecond", Math.round(client.refused()));
    }
}
