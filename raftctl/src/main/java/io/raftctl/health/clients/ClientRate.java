package io.raftctl.health.clients;

import io.raftctl.cluster.NodeActivity;
import io.raftd.protocol.wire.Activity;
import io.raftd.text.Phrases;
import io.raftd.text.TerminalText;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one client does at all nodes together. The rates are per second.
 *
 * @param name the name in its certificate, or empty if it goes by its host
 * @param hosts empty for the clients that the nodes' tables have no space for
 * @param receivedBytes what the nodes receive from it
 */
public record ClientRate(
        String name,
        List<String> hosts,
        long connections,
        double newConnections,
        double reads,
        double writes,
        double receivedBytes,
        double sentBytes,
        long watches,
        double refused) {
    public static final Comparator<ClientRate> COSTLIEST_FIRST =
            Comparator.comparingDouble(ClientRate::cost).reversed();

    /** The bytes that a request counts as, and so does holding a connection for a second. */
    private static final int UNIT_COST = 1 << 10;

    private static final int NEW_CONNECTION_COST = 10 * UNIT_COST;

    /** Returns the clients that are connected or were active, the costliest first. */
    public static List<ClientRate> of(Collection<NodeActivity> nodes) {
        Map<String, ClientRate> clients = new TreeMap<>();
        for (NodeActivity node : nodes) {
            Map<Long, Activity.Usage> earlier = new HashMap<>();
            if (node.before() != null) {
                node.before()
                        .getClientsList()
                        .forEach(client -> earlier.put(client.getId(), client));
            }
            for (Activity.Usage now : node.now().getClientsList()) {
                ClientRate rate = of(
                        node,
                        earlier.getOrDefault(now.getId(), Activity.Usage.getDefaultInstance()),
                        now);
                if (rate.cost() > 0) {
                    clients.merge(rate.key(), rate, ClientRate::plus);
                }
            }
        }
        return clients.values().stream().sorted(COSTLIEST_FIRST).toList();
    }

    private static ClientRate of(NodeActivity node, Activity.Usage before, Activity.Usage now) {
        return new ClientRate(
                now.getName(),
                now.getHost().isEmpty() ? List.of() : List.of(now.getHost()),
                now.getConnections(),
                node.perSecond(now.getOpenedConnections() - before.getOpenedConnections()),
                node.perSecond(now.getReads() - before.getReads()),
                node.perSecond(now.getWrites() - before.getWrites()),
                node.perSecond(now.getReceivedBytes() - before.getReceivedBytes()),
                node.perSecond(now.getSentBytes() - before.getSentBytes()),
                now.getWatches(),
                node.perSecond(now.getRefused() - before.getRefused()));
    }

    private ClientRate plus(ClientRate other) {
        return new ClientRate(
                name,
                Stream.concat(hosts.stream(), other.hosts.stream())
                        .distinct()
                        .sorted()
                        .toList(),
                connections + other.connections,
                newConnections + other.newConnections,
                reads + other.reads,
                writes + other.writes,
                receivedBytes + other.receivedBytes,
                sentBytes + other.sentBytes,
                watches + other.watches,
                refused + other.refused);
    }

    public double requests() {
        return reads + writes + refused;
    }

    /** Returns its bytes in both directions, plus a charge for its requests and connections. */
    public double cost() {
        return receivedBytes
                + sentBytes
                + UNIT_COST * (requests() + connections)
                + NEW_CONNECTION_COST * newConnections;
    }

    /** Returns what tells this client from the others. */
    public String key() {
        return name.isEmpty() ? "host " + String.join("", hosts) : "name " + name;
    }

    /** Returns the name as text that is safe to print. */
    public String nameText() {
        return name.isEmpty() ? "-" : TerminalText.escape(name);
    }

    /** Returns its host, or how many it has. */
    public String from() {
        return switch (hosts.size()) {
            case 0 -> "others";
            case 1 -> TerminalText.escape(hosts.getFirst());
            default -> Phrases.count(hosts.size(), "host");
        };
    }
}
