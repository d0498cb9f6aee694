package io.raftctl.access.tls;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Parses and formats lists of node ids and addresses, such as
 * {@code n1=10.0.0.1:7001,n2=10.0.0.2:7001}.
 */
final class NodeAddresses {
    private NodeAddresses() {}

    /** Parses entries that are separated by commas or white space. */
    static Map<String, Endpoint> parse(String text) {
        Map<String, Endpoint> nodes = new LinkedHashMap<>();
        for (String entry : TypedText.items(text.strip())) {
            int equals = entry.indexOf('=');
            if (equals >= 0) {
                String id = NodeId.parse(entry.substring(0, equals));
                if (nodes.put(id, Endpoint.parse(entry.substring(equals + 1))) != null) {
                    throw new InvalidInputException(
                            id + " is listed twice", "give each node its own id");
                }
            } else if (!entry.isEmpty()) {
                throw new InvalidInputException(
                        "'" + entry + "' is not in the form ID=HOST:PORT",
                        "write each node like this: n1=10.0.0.1:7001");
            }
        }
        if (nodes.isEmpty()) {
            throw new InvalidInputException(
                    "the list of nodes is empty",
                    "list at least one node, such as n1=10.0.0.1:7001");
        }
        return nodes;
    }

    static String format(Map<String, Endpoint> nodes, String separator) {
        return nodes.entrySet().stream()
                .map(node -> node.getKey() + "=" + node.getValue())
                .collect(Collectors.joining(separator));
    }

    /** Returns only the addresses, separated by commas. */
    static String endpoints(Map<String, Endpoint> nodes) {
        return nodes.values().stream()
                .map(Endpoint::toString)
                .distinct()
                .collect(Collectors.joining(","));
    }
}
