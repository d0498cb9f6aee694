package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports members that answer raftctl, but cannot connect to each other. A link is the connection
 * that one member opens to another, so each pair of members has two, and one may fail alone. Each
 * result is a {@link Finding}: one problem, with advice for the operator.
 */
final class LinkFindings {
    private LinkFindings() {}

    /**
     * Returns the findings for the broken links. Each affected pair of nodes normally gets one
     * finding. A further finding reports a network partition, if the links amount to one. Another
     * sums up the remaining network failures, if they affect several pairs. {@link Causes} later
     * groups the findings of single pairs under these summaries.
     */
    static List<Finding> of(ClusterView view) {
        List<BrokenLink> links = view.brokenLinks();
        List<Finding> findings = new ArrayList<>();
        for (BrokenLink link : links) {
            boolean oneWay = links.stream().noneMatch(link::isReverseOf);
            // If the link's target has moved, every connection to its old address fails.
            // AddressFindings reports the move once, so these links get no finding here.
            boolean moved = link.misdirected() && MemberLookup.newAddress(view, link.to()) != null;
            boolean twice = link.from().name().compareTo(link.to().name()) > 0
                    && links.stream()
                            .anyMatch(back -> back.isReverseOf(link)
                                    && !back.misdirected()
                                    && !link.misdirected());
            if (!moved && !twice) {
                findings.add(unconnected(view, link, oneWay));
            }
        }
        Split split = Split.of(view, links);
        if (split != null) {
            findings.add(split.finding());
        }
        List<BrokenLink> rest = links.stream()
                .filter(link -> Split.isOfNetwork(link) && (split == null || !split.divides(link)))
                .toList();
        if (pairs(rest).size() > 1) {
            findings.add(several(view, rest));
        }
        return findings;
    }

    private static Finding unconnected(ClusterView view, BrokenLink link, boolean oneWay) {
        MemberAdvice advice = new MemberAdvice(view);
        List<Step> steps = advice.link(link);
        if (steps.isEmpty() && hasOldMembers(view, link.from())) {
            // The connecting node uses an outdated address of its peer, because its configuration
            // is out of date. It learns the new address when it catches up with the log, so advise
            // waiting for that.
            steps = advice.behind(link.from().name());
        }
        return Finding.of(
                        FindingCode.NO_CONNECTION,
                        List.of(link.from().name(), link.to().name()),
                        link.message(),
                        Step.run("-e", link.from().actualAddress(), "status", "-o", "wide"))
                .advising(steps)
                .explained(
                        Split.knows(link.to(), link.from())
                                ? "The opposite direction " + (oneWay ? "works." : "fails too.")
                                : link.to().name() + " does not know about "
                                        + link.from().name() + " yet.")
                .with("from", link.from().name())
                .with("to", link.to().name())
                .with("cause", link.cause())
                .with("oneWay", oneWay);
    }

    private static boolean hasOldMembers(ClusterView view, NodeView node) {
        Long newest = view.configIndex();
        return view.hasCommittedMembers()
                && newest != null
                && node.status() != null
                && node.status().getConfigIndex() < newest;
    }

    /**
     * Returns whether {@code link} is the finding for one pair of nodes that cannot connect, and
     * {@code whole} is a summary, such as a network partition, that covers this pair.
     */
    static boolean includes(Finding whole, Finding link) {
        return link.code() == FindingCode.NO_CONNECTION
                && whole.evidence().get("links") instanceof List<?> pairs
                && pairs.contains(pair(link.nodes().stream()));
    }

    /**
     * Returns the pairs of nodes at the ends of the links, such as "n1/n2", sorted. The direction
     * is ignored, so a link and its reverse give one pair.
     */
    static List<String> pairs(List<BrokenLink> links) {
        return links.stream()
                .map(link -> pair(Stream.of(link.from().name(), link.to().name())))
                .distinct()
                .sorted()
                .toList();
    }

    private static String pair(Stream<String> ends) {
        return ends.sorted().collect(Collectors.joining("/"));
    }

    /**
     * Returns one finding that sums up several broken links which do not partition the cluster. In
     * its message, nodes that fail to reach the same peers are named together, as in "n1 and n2
     * cannot connect to n3".
     */
    private static Finding several(ClusterView view, List<BrokenLink> links) {
        List<String> ends =
                names(links.stream().flatMap(link -> Stream.of(link.from(), link.to())));
        Map<List<String>, List<String>> sources = new LinkedHashMap<>();
        for (String from : names(links.stream().map(BrokenLink::from))) {
            List<String> targets = names(links.stream()
                    .filter(link -> link.from().name().equals(from))
                    .map(BrokenLink::to));
            sources.computeIfAbsent(targets, _ -> new ArrayList<>()).add(from);
        }
        List<String> clauses = new ArrayList<>();
        boolean startsWithAWord = false;
        for (Map.Entry<List<String>, List<String>> group : sources.entrySet()) {
            List<String> to = group.getKey();
            List<String> from = group.getValue();
            if (!to.equals(sources.get(from))) {
                clauses.add(Phrases.and(from) + " cannot connect to " + Phrases.or(to));
            } else if (from.getFirst().compareTo(to.getFirst()) < 0) {
                startsWithAWord |= clauses.isEmpty();
                clauses.add("all links are down between " + String.join("/", from) + " and "
                        + String.join("/", to));
            }
        }
        List<String> bridges = names(view.members().stream()
                .filter(node -> node.isReachable()
                        && view.brokenLinks().stream()
                                .noneMatch(link ->
                                        link.from().equals(node) || link.to().equals(node))));
        List<Step> steps = new ArrayList<>();
        if (sources.size() == 1) {
            steps.add(Step.note("The error is: " + links.getFirst().cause()));
        }
        if (!bridges.isEmpty()) {
            steps.add(Step.note(
                    Phrases.and(bridges) + " can reach them all, so this is not a partition."));
        }
        NodeView target = links.getFirst().to();
        steps.add(Step.manual(
                ManualAction.MEND_LINK,
                links.stream().allMatch(link -> link.to().equals(target))
                        ? "check the firewall in front of " + target.actualAddress()
                        : "check the network and the firewalls between them",
                ends));
        Finding finding = Finding.of(
                        FindingCode.BROKEN_LINKS,
                        ends,
                        String.join("; ", clauses),
                        Step.run("status", "-o", "wide"))
                .advising(steps)
                .with("links", pairs(links));
        return startsWithAWord ? finding.startingWithAWord() : finding;
    }

    static List<String> names(Stream<NodeView> nodes) {
        return nodes.map(NodeView::name).distinct().sorted().toList();
    }
}
