package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds voters that share a host and would therefore fail together. Loopback addresses are ignored,
 * because the nodes of a local cluster run on one host on purpose.
 */
final class SharedHostCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        Map<String, List<String>> byHost = new TreeMap<>();
        int voters = 0;
        for (NodeView node : view.nodes()) {
            if (node.isVoter()) {
                voters++;
                byHost.computeIfAbsent(host(node), host -> new ArrayList<>()).add(node.name());
            }
        }
        List<Finding> findings = new ArrayList<>();
        for (Map.Entry<String, List<String>> host : byHost.entrySet()) {
            if (host.getValue().size() > 1 && !isLoopback(host.getKey())) {
                findings.add(shared(
                        host.getKey(),
                        host.getValue(),
                        new Quorum(voters, voters - host.getValue().size())));
            }
        }
        return findings;
    }

    private static Finding shared(String host, List<String> nodes, Quorum without) {
        String message = Phrases.and(nodes) + " run on the same host, " + host;
        return Finding.of(
                        without.isThere() ? FindingCode.SHARED_HOST : FindingCode.HOST_HOLDS_QUORUM,
                        nodes,
                        message,
                        Step.run("member", "list"))
                .advising(List.of(
                        Step.note("If that host fails, "
                                + (without.isThere()
                                        ? "they fail together."
                                        : "the cluster loses its quorum.")),
                        Step.of("move one of them to another host:")
                                .command(
                                        "member", "replace", nodes.getFirst(), "NEW", "HOST:PORT")))
                .with("host", host)
                .with("voters", without.voters())
                .with("needed", without.needed())
                .with("reachableWithout", without.reachable());
    }

    private static String host(NodeView node) {
        return MemberLookup.host(node).toLowerCase(Locale.ROOT);
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    }
}
