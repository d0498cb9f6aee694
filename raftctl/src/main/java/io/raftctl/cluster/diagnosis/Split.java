package io.raftctl.cluster.diagnosis;

import static java.util.Objects.requireNonNull;

import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkFailure;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network partition, as reported by the members that answer raftctl. The members fall into
 * groups, called sides, and no connection between two sides works in either direction.
 *
 * @param view the status that each node gave when raftctl last asked
 * @param links the broken connections between members that a network failure could explain
 * @param sides the members of each side. The leader's side comes first, and then the others, from
 *     largest to smallest.
 */
public record Split(ClusterView view, List<BrokenLink> links, List<List<NodeView>> sides) {
    /**
     * The line of advice that says how to end network faults that were injected for a test. It is a
     * remark, and not a step that the operator must carry out, because its command works only in a
     * playground. A playground is a local test cluster that raftctl starts.
     */
    public static final Step HEAL =
            Step.note("restart raftd, or in a playground, run:").command("playground", "heal");

    /**
     * Returns the partition that the statuses show. Returns null if all members that answer raftctl
     * are still connected, directly or through other members.
     */
    public static @Nullable Split of(ClusterView view) {
        return of(view, view.brokenLinks());
    }

    static @Nullable Split of(ClusterView view, List<BrokenLink> broken) {
        List<BrokenLink> links = broken.stream().filter(Split::isOfNetwork).toList();
        if (links.isEmpty()) {
            return null;
        }
        List<NodeView> left = new ArrayList<>(view.members());
        left.removeIf(node ->
                node.status() == null || node.status().getConfigIndex() == 0 || node.isDamaged());
        left.sort(Comparator.comparing(NodeView::name));
        List<List<NodeView>> sides = new ArrayList<>();
        while (!left.isEmpty()) {
            List<NodeView> side = new ArrayList<>(List.of(left.remove(0)));
            for (int i = 0; i < side.size(); i++) {
                NodeView node = side.get(i);
                side.addAll(left.stream()
                        .filter(other -> !fails(node, other, links) || !fails(other, node, links))
                        .toList());
                left.removeAll(side);
            }
            sides.add(side);
        }
        sides.sort(Comparator.comparing((List<NodeView> side) -> !side.contains(view.leaderNode()))
                .thenComparingInt(side -> -side.size()));
        return sides.size() > 1 ? new Split(view, links, sides) : null;
    }

    /**
     * Returns whether a network failure could explain the broken connection. It cannot if the
     * connecting node uses an outdated address, or if the peer has rejected the connection, for
     * example because of a certificate.
     */
    static boolean isOfNetwork(BrokenLink link) {
        return !link.misdirected() && link.kind() != LinkFailure.REJECTED;
    }

    private static boolean fails(NodeView from, NodeView to, List<BrokenLink> links) {
        return !knows(from, to)
                || links.stream()
                        .anyMatch(link -> link.from().equals(from) && link.to().equals(to));
    }

    /**
     * Returns whether the Raft configuration that {@code node} uses is recent enough to include
     * {@code member}. If it is not, {@code node} never tries to connect to {@code member}. It then
     * reports no failure, although the connection might not work.
     */
    static boolean knows(NodeView node, NodeView member) {
        Status own = status(node);
        return own.getConfigIndex() >= status(member).getConfigIndex()
                || Stream.of(own.getVotersList(), own.getLearnersList())
                        .flatMap(List::stream)
                        .anyMatch(each -> each.getDisk().equals(status(member).getDisk()));
    }

    /**
     * Returns the index in {@link #sides} of the side that has the node. Returns
     * {@code sides.size()} if no side has it.
     */
    public int sideOf(NodeView node) {
        return (int) sides.stream().takeWhile(side -> !side.contains(node)).count();
    }

    boolean divides(BrokenLink link) {
        return sideOf(link.from()) != sideOf(link.to());
    }

    /**
     * Returns whether the voters of a side are a quorum. A voter that raftctl cannot reach is in no
     * side's list. But if a member reports a working connection to that voter (the voter's
     * "witness"), the voter counts for that member's side.
     */
    public boolean hasQuorum(List<NodeView> side) {
        return view.voters()
                        .surplus(node -> side.contains(node)
                                || node.witness() != null
                                        && side.contains(view.member(node.witness())))
                >= 0;
    }

    Finding finding() {
        List<BrokenLink> across = links.stream().filter(this::divides).toList();
        List<String> labels = sides.stream()
                .map(side -> String.join(" ", LinkFindings.names(side.stream())))
                .toList();
        int width = labels.stream().mapToInt(String::length).max().orElseThrow();
        List<Step> steps = new ArrayList<>();
        if (sides.stream().anyMatch(this::hasQuorum)) {
            for (int i = 0; i < sides.size(); i++) {
                steps.add(Step.note(labels.get(i)
                        + " ".repeat(width - labels.get(i).length() + 2)
                        + fate(sides.get(i))));
            }
        } else {
            steps.add(Step.note("No side has a quorum, so no writes can be committed."));
        }
        List<String> all = LinkFindings.names(sides.stream().flatMap(List::stream));
        if (across.stream().anyMatch(link -> link.kind() == LinkFailure.INJECTED)) {
            steps.add(
                    Step.manual(ManualAction.MEND_LINK, "remove the injected network faults", all));
            steps.add(HEAL);
        } else {
            steps.add(Step.manual(
                    ManualAction.MEND_LINK, "check the network between the sides", all));
        }
        long ms = across.stream().mapToLong(Split::downMs).min().orElse(0) / 1000 * 1000;
        return Finding.of(
                        FindingCode.NETWORK_SPLIT,
                        all,
                        "network split" + (ms == 0 ? "" : " for " + Phrases.duration(ms)) + ": "
                                + String.join(" | ", labels),
                        Step.run("status", "-o", "wide"))
                .startingWithAWord()
                .advising(steps)
                .with("sides", labels)
                .with("links", LinkFindings.pairs(across));
    }

    private static long downMs(BrokenLink link) {
        return status(link.from()).getBrokenLinksList().stream()
                .filter(each -> each.getDisk().equals(status(link.to()).getDisk()))
                .mapToLong(Status.BrokenLink::getDownMs)
                .max()
                .orElse(0);
    }

    /**
     * Returns the text that says whether a side can commit, such as "have a quorum; n5 leads term
     * 2." It is printed after the ids of the side's nodes.
     */
    private String fate(List<NodeView> side) {
        if (hasQuorum(side)) {
            return (side.size() == 1 ? "has" : "have") + " a quorum"
                    + (view.leader() == null
                            ? ", but no leader yet."
                            : "; " + view.leader() + " leads term " + view.term() + ".");
        }
        Status longest = side.stream()
                .map(Split::status)
                .max(Comparator.comparingLong(Status::getLastIndex))
                .orElseThrow();
        String deposed = side.stream()
                .map(Split::status)
                .filter(status -> NodeRole.LEADER.is(status.getRole()))
                .map(status -> "; " + status.getNode() + " still thinks that it leads term "
                        + status.getTerm())
                .findFirst()
                .orElse("");
        long held = longest.getLastIndex()
                - side.stream()
                        .mapToLong(node -> status(node).getCommitIndex())
                        .max()
                        .orElseThrow();
        NodeView leader = view.leaderNode();
        // This side's uncommitted entries from an older term are overwritten when the partition
        // ends, unless the new leader has them too. The statuses do not show how many the leader
        // has, so the text says "up to".
        boolean loses = deposed.isEmpty()
                && held > 0
                && leader != null
                && longest.getLastTerm() < status(leader).getTerm();
        return "cannot commit" + deposed
                + (loses
                        ? ", and will drop up to "
                                + Phrases.count(held, "uncommitted entry", "uncommitted entries")
                        : "")
                + ".";
    }

    private static Status status(NodeView node) {
        return requireNonNull(node.status());
    }
}
