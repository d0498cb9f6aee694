package io.raftctl.diagnosis;

import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
import io.raftd.text.NameColumn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import io.raftd.text.SystemErrors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the findings of a cluster, that is, its problems, each with advice. They come from two
 * sources, which both examine the statuses of the nodes. The client library reports problems that
 * it calls "reasons", and raftctl adds its own checks, the {@link Rules}.
 *
 * @param view the status that each node gave when raftctl last asked, and the reasons
 * @param ofRules what the rules have found in those statuses
 * @param hasKeys whether the advice is for the interactive dashboard, and so may tell the user to
 *     press a key
 * @param silentMs gives the milliseconds since a node last answered, or null if that is unknown
 */
public record Findings(
        ClusterView view,
        List<Finding> ofRules,
        boolean hasKeys,
        Function<NodeView, @Nullable Long> silentMs) {
    public Findings(ClusterView view) {
        this(view, false, node -> null);
    }

    public Findings(
            ClusterView view, boolean hasKeys, Function<NodeView, @Nullable Long> silentMs) {
        this(view, Rules.apply(view), hasKeys, silentMs);
    }

    /** Returns the findings grouped by their root cause, the worst group first. */
    public List<Cause> causes() {
        return Causes.of(view, all());
    }

    /**
     * Returns the short lines that {@code raftctl health} prints. If a problem was found by one of
     * raftctl's own rules, a further line gives the first thing to do about it.
     */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        for (Cause cause : causes()) {
            lines.addAll(cause.summary());
            String step = Steps.firstLine(cause.steps());
            if (step != null && ofRules.contains(cause.root())) {
                lines.add("  " + step);
            }
        }
        return lines;
    }

    /** Returns a one-line description of each root cause that lies in the node with this id. */
    public List<String> about(String node) {
        return causes().stream()
                .filter(cause -> cause.nodes().contains(node))
                .map(Cause::brief)
                .toList();
    }

    /** Returns all findings, ungrouped. A healthy cluster has none, or only notes. */
    public List<Finding> all() {
        if (!view.isAnswered()) {
            return List.of(noAnswer());
        }
        if (view.reasons().isEmpty()) {
            return ofRules;
        }
        List<Finding> all = new ArrayList<>(ofRules);
        ofReasons(false, ClusterView.DEFAULT_MAX_LAG).forEach(all::add);
        all.addAll(LinkFindings.of(view, view.brokenLinks()));
        // A member may be unreachable because it has moved, because it has lost its disk, or
        // because a removed node runs at its address. Add the findings of these three kinds as
        // explanations, but only for nodes for which the client library has reported a problem.
        Stream.concat(AddressFindings.of(view).stream(), NonMemberFindings.of(view).stream())
                .filter(finding ->
                        FindingCode.UNREACHABLE.definition.causes.contains(finding.code()))
                .filter(finding -> view.reasons().stream()
                        .anyMatch(reason -> finding.nodes().get(0).equals(reason.node())))
                .forEach(all::add);
        Stream.ofNullable(noSpare()).forEach(all::add);
        return all;
    }

    /**
     * Returns the findings for {@code raftctl doctor}: those of the client library's reasons, in
     * their longer wording, and those of the rules. Unlike {@link #all}, this leaves out broken
     * connections, moved members and nodes that are not members, because {@code doctor} has its own
     * checks for them.
     *
     * @param maxLag the number of entries beyond which a voter was counted as lagging. It is only
     *     printed.
     */
    public List<Finding> inDetail(long maxLag) {
        return Stream.concat(ofReasons(true, maxLag), ofRules.stream()).toList();
    }

    /**
     * Returns a finding for each reason, that is, for each problem that the client library has
     * reported. Broken connections between members are left out, because {@link LinkFindings}
     * reports those and can sum up several in one finding.
     */
    private Stream<Finding> ofReasons(boolean inDetail, long maxLag) {
        return view.reasons().stream()
                .filter(reason -> reason.code() != Reason.Code.NO_CONNECTION)
                .map(reason -> new ReasonFinding(this, reason, inDetail, maxLag).create());
    }

    /**
     * Returns a warning if the cluster still works, but has lost so many voters or links that one
     * more failure would stop all writes. Otherwise returns null.
     */
    public @Nullable Finding noSpare() {
        Quorum quorum = view.quorum();
        int usable = view.usableVoters().size();
        if (quorum == null
                || view.health() != Health.DEGRADED
                || view.joint()
                || usable == quorum.voters()
                        && (usable < 3 || view.voters().apart().isEmpty())
                || view.canLose() > 0) {
            return null;
        }
        return Finding.of(
                        FindingCode.NO_SPARE,
                        List.of(),
                        "one more failure stops all writes",
                        Step.run("member", "list"))
                .advising(untilSpare());
    }

    /**
     * Returns the advice for a cluster that would not survive another failure: which working voters
     * must not be stopped, and until when.
     */
    private List<Step> untilSpare() {
        List<NodeView> usable = view.usableVoters();
        List<String> failed = MemberLookup.voters(view, node -> !usable.contains(node));
        if (failed.isEmpty()) {
            return List.of(Step.of(
                    "do not stop " + view.leader() + " until the other voters reach each other"));
        }
        String until = Phrases.or(failed) + " is back";
        if (MemberLookup.missingVoters(view).isEmpty()) {
            until = Phrases.or(failed) + " works again";
        } else if (view.members().stream()
                .anyMatch(node -> node.isVoter()
                        && !node.isReachable()
                        && new MemberAdvice(view).spareLearner(node) != null)) {
            until = (usable.size() == 2 ? "a third" : "another") + " voter is up";
        }
        return List.of(Step.of("do not stop "
                + (usable.isEmpty()
                        ? "any node"
                        : Phrases.or(MemberLookup.voters(view, usable::contains)))
                + " until " + until));
    }

    /** Reports that no node answers, with the error of each address. */
    private Finding noAnswer() {
        List<Step> steps = new ArrayList<>();
        NameColumn addresses = NameColumn.of(view.nodes().stream().map(NodeView::address));
        for (NodeView node : view.nodes()) {
            steps.add(Step.note(addresses.pad(node.address()) + "  " + node.error()));
        }
        String message = "no node answers from here. The cluster may still serve others.";
        if (!view.nodes().isEmpty()
                && view.nodes().stream().allMatch(node -> SystemErrors.isRefused(node.error()))) {
            message = "no node answers. raftd is not running at these addresses.";
            steps.add(Step.of("start the nodes, or check the addresses (raftctl -e)"));
        } else if (view.nodes().stream().anyMatch(NodeView::isBusy)) {
            message = "raftd runs, but is too busy to answer. The cluster may still serve others.";
            steps.addAll(new MemberAdvice(view).whenOnlyBusyNodesAnswer());
        } else {
            steps.add(Step.of("check the VPN, the network and the addresses (raftctl -e)"));
            view.nodes().stream()
                    .min(Comparator.comparingLong(node ->
                            Objects.requireNonNullElse(silentMs.apply(node), Long.MAX_VALUE)))
                    .ifPresent(node -> steps.add(Step.of("log in to a node and run:")
                            .command("-e", node.address(), "health", "--local")));
        }
        return Finding.of(FindingCode.NO_ANSWER, List.of(), message, Step.run("status"))
                .advising(steps);
    }

    /**
     * Returns remarks to print below the list of problems. If no node answers and a request has
     * timed out, the remark says what a timeout can mean. If the quorum is lost, it says that stale
     * reads still work. Otherwise there are none.
     */
    public List<Step> notes() {
        if (!view.isAnswered()) {
            boolean silent = view.nodes().stream()
                    .anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
            return silent
                    ? List.of(Step.note("No answer means: the host or the network is down,"
                            + " or a firewall drops packets."))
                    : List.of();
        }
        return view.has(Reason.Code.NO_QUORUM)
                ? List.of(
                        Step.note("Stale reads still work:").command("kv", "get", "KEY", "--stale"))
                : List.of();
    }
}
