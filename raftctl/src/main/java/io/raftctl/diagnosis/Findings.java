package io.raftctl.diagnosis;

import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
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
 * The findings that one poll shows.
 *
 * @param hasKeys whether the advice may name the dashboard's keys
 * @param silentMs gives the time since a node last answered, or null if that is unknown
 */
public record Findings(
        ClusterView view, boolean hasKeys, Function<NodeView, @Nullable Long> silentMs) {
    public Findings(ClusterView view) {
        this(view, false, node -> null);
    }

    /** Returns why the cluster is not healthy, the worst first. */
    public List<Cause> causes() {
        return Causes.of(view, all());
    }

    /** Returns a line for each cause that concerns this node. */
    public List<String> about(String node) {
        return causes().stream()
                .filter(cause -> cause.nodes().contains(node))
                .map(Cause::brief)
                .toList();
    }

    /** Returns the reasons of {@code health} and what explains them, or nothing if it has none. */
    public List<Finding> all() {
        if (!view.isAnswered()) {
            return List.of(noAnswer());
        }
        if (view.reasons().isEmpty()) {
            return List.of();
        }
        List<Finding> all = new ArrayList<>(ofReasons());
        all.addAll(LinkFindings.of(view, view.brokenLinks()));
        Stream.concat(AddressFindings.of(view).stream(), NonMemberFindings.of(view).stream())
                .filter(finding -> FindingCode.UNREACHABLE.traits.causes.contains(finding.code()))
                .filter(finding -> view.reasons().stream()
                        .anyMatch(reason -> finding.nodes().get(0).equals(reason.node())))
                .forEach(all::add);
        Stream.ofNullable(noSpare()).forEach(all::add);
        return all;
    }

    /**
     * Returns a finding for each reason, except for broken links, which {@link LinkFindings} has.
     */
    public List<Finding> ofReasons() {
        return view.reasons().stream()
                .filter(reason -> reason.code() != Reason.Code.NO_CONNECTION)
                .map(this::of)
                .toList();
    }

    private Finding of(Reason reason) {
        FindingCode code = FindingCode.of(reason);
        List<Step> steps = code.traits.advice.apply(new ProblemAdvice(this, view, reason));
        Step next = code.traits.next == null
                ? firstCommand(reason, steps)
                : code.traits.next.apply(reason);
        // A monitoring system shows only this line, so a warning on TLS brings its remedy along.
        String brief = reason.code().isTlsWarning()
                ? code + ": " + reason.message() + "; " + Steps.firstLine(steps)
                : reason.message();
        return Finding.of(code, Stream.ofNullable(reason.node()).toList(), message(reason), next)
                .advising(steps)
                .briefly(brief);
    }

    private String message(Reason reason) {
        NodeView node = MemberLookup.subject(view, reason);
        return node != null && !node.isReachable() && node.witness() == null
                ? node.name() + " (" + node.address() + ") is unreachable: " + node.error()
                : reason.message();
    }

    private static Step firstCommand(Reason reason, List<Step> steps) {
        List<String> first = Steps.firstCommand(steps);
        List<String> words =
                first.isEmpty() ? List.of("wait", "caught-up=" + reason.node()) : first;
        return words.get(0).equals("wait") ? Step.run(words, "--timeout", "10m") : Step.run(words);
    }

    /** Returns a warning if voters have failed and one more would stop all writes, or else null. */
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
        for (NodeView node : view.nodes()) {
            steps.add(Step.note(node.address() + "  " + node.error()));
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

    /** Returns the lines that follow the list of problems during an outage. */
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
