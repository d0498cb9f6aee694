package io.raftctl.lab.playground;

import io.raftctl.cli.Failure;
import io.raftd.protocol.wire.Faults;
import io.raftd.text.TypedText;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A network partition, given as groups of node ids. A node can reach only the nodes in its own
 * group.
 */
public record PartitionGroups(List<Set<String>> all) {
    /**
     * Parses arguments such as {@code n1,n2 n3}, one group per argument. The unlisted nodes form
     * one more group. Throws a usage error if a node is named twice, a name is empty, or all nodes
     * are in one group.
     */
    static PartitionGroups parse(List<String> words, Playground playground) {
        Set<String> rest = new LinkedHashSet<>();
        playground.nodes().forEach(node -> rest.add(node.id()));
        List<Set<String>> groups = new ArrayList<>();
        for (String word : words) {
            Set<String> group = new LinkedHashSet<>();
            // Reject a trailing comma. It appears when the user types "n1, n2" without quotes, and
            // the shell splits the intended group into two arguments.
            for (String name : TypedText.strictItems(word)) {
                if (name.isEmpty()) {
                    throw Failure.usage("group '" + word + "' has an empty node id")
                            .withNext("write each group without spaces, such as n1,n2");
                }
                LocalNode node = playground.node(name);
                if (!rest.remove(node.id())) {
                    throw Failure.usage(node.id() + " is named twice")
                            .withNext("put each node in one group only");
                }
                group.add(node.id());
            }
            groups.add(group);
        }
        if (!rest.isEmpty()) {
            groups.add(rest);
        }
        if (groups.size() < 2) {
            throw Failure.usage("a partition needs at least two groups, but all nodes are in one")
                    .withNext(
                            "list only the nodes to cut off",
                            "to remove a partition: " + playground.command("heal"));
        }
        return new PartitionGroups(groups);
    }

    /** Returns the faults that cut the node off from the other groups. Existing delays are kept. */
    public Faults partition(String node, Faults now) {
        Faults.Builder next = now.toBuilder().clearLinks();
        for (Set<String> group : all) {
            for (String peer : group) {
                boolean cut = !group.contains(node);
                int delayMs = delay(now, peer);
                if (!peer.equals(node) && (cut || delayMs > 0)) {
                    next.addLinksBuilder()
                            .setNode(peer)
                            .setDropSent(cut)
                            .setDropReceived(cut)
                            .setDelayMs(delayMs);
                }
            }
        }
        return sorted(next);
    }

    private static int delay(Faults faults, String peer) {
        return faults.getLinksList().stream()
                .filter(link -> link.getNode().equals(peer))
                .mapToInt(Faults.Link::getDelayMs)
                .findFirst()
                .orElse(0);
    }

    /**
     * Sorts the links by node id. Nodes report their links in this order, so the result can be
     * compared with a node's reported faults.
     */
    static Faults sorted(Faults.Builder faults) {
        List<Faults.Link> links = new ArrayList<>(faults.getLinksList());
        links.sort((a, b) -> a.getNode().compareTo(b.getNode()));
        return faults.clearLinks().addAllLinks(links).build();
    }

    @Override
    public String toString() {
        return String.join(
                " | ", all.stream().map(group -> String.join(",", group)).toList());
    }
}
