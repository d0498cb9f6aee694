package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups findings, the single problems of a cluster, by their root cause, so that an operator sees
 * one problem for one fault. A finding joins a group if a finding there explains it, or if the root
 * of the group is the same problem on another node. Otherwise it starts a group of its own.
 *
 * <p>Which finding explains which depends on the roles that {@link FindingCode} gives their kinds:
 * fault, symptom or outcome. A fault, such as a dead disk, explains the symptoms of its node, such
 * as lag. Faults and symptoms both explain outcomes for the whole cluster, such as a lost quorum.
 */
public final class Causes {
    private final ClusterView view;
    private final List<Cause> found = new ArrayList<>();

    private Causes(ClusterView view) {
        this.view = view;
    }

    /** Puts each finding into exactly one group, and returns the groups, the worst first. */
    public static List<Cause> of(ClusterView view, List<Finding> findings) {
        Causes causes = new Causes(view);
        findings.stream()
                .sorted(Comparator.comparing(Finding::code)
                        .thenComparing(
                                finding -> Objects.requireNonNullElse(finding.soleNode(), "")))
                .forEach(causes::add);
        return causes.found.stream()
                .sorted(Comparator.comparing(Cause::severity))
                .toList();
    }

    private void add(Finding finding) {
        Stream<Cause> explaining = found.stream()
                .filter(cause ->
                        cause.findings().stream().anyMatch(each -> explains(each, finding)));
        Optional<Cause> cause = explaining
                .min(Comparator.comparing(each -> !isCuredWith(each, finding)))
                .or(() -> found.stream()
                        .filter(each -> areAlike(each.root(), finding))
                        .findFirst());
        if (cause.isPresent()) {
            found.set(found.indexOf(cause.get()), cause.get().with(finding));
        } else {
            found.add(new Cause(view, List.of(finding)));
        }
    }

    /**
     * Returns whether the advice for an outcome is aimed at this cause. If several causes explain
     * the outcome, the outcome joins the one at which its advice is aimed. The advice "start n3"
     * for a lost quorum is then printed under "n3 is unreachable".
     */
    private static boolean isCuredWith(Cause cause, Finding outcome) {
        List<String> nodes =
                outcome.steps().stream().flatMap(step -> step.nodes().stream()).toList();
        return outcome.code().definition.role == FindingDefinition.Role.OUTCOME
                && (cause.root().code() == FindingCode.NETWORK_SPLIT
                        ? outcome.code() == FindingCode.NO_LEADER && nodes.isEmpty()
                        : cause.nodes().stream().anyMatch(nodes::contains));
    }

    private boolean explains(Finding cause, Finding effect) {
        FindingDefinition.Role role = cause.code().definition.role;
        boolean hinders = role == FindingDefinition.Role.FAULT
                || role == FindingDefinition.Role.SYMPTOM
                        && cause.code().severity() != Severity.NOTE;
        boolean named =
                effect.code().definition.causes.contains(cause.code()) && !isMoveOfANamesake(cause);
        boolean sameNode = !effect.nodes().isEmpty() && cause.nodes().containsAll(effect.nodes());
        return switch (effect.code().definition.role) {
            case OUTCOME ->
                effect.code() == FindingCode.WRITES_REFUSED
                        ? cause.code() == FindingCode.ALARM
                                || cause.code() == FindingCode.FILES_LOST
                        : (hinders || named) && hitsVoter(cause);
            case SYMPTOM -> hinders && sameNode && !sparesLeadersLink(cause, effect);
            case FAULT, PLAIN ->
                sameNode && named
                        || LinkFindings.includes(cause, effect)
                        || occupiesAddress(cause, effect)
                        || dialsOldAddress(cause, effect);
        };
    }

    /**
     * Returns whether a new node cannot join because it runs at the configured address of a member
     * that is unreachable or has moved.
     */
    private static boolean occupiesAddress(Finding missing, Finding joiner) {
        boolean moved = missing.code() == FindingCode.MOVED;
        Object address = missing.evidence().get(moved ? "configAddress" : "address");
        return (moved || missing.code() == FindingCode.UNREACHABLE)
                && joiner.code() == FindingCode.AUTOPILOT_BLOCKED
                && address != null
                && address.equals(joiner.evidence().get("address"));
    }

    /**
     * Returns whether a link fails because a node that has moved still connects to a peer's old
     * address. The move is then the root cause: nobody could reach the moved node, so it has missed
     * the change of the peer's address.
     */
    private boolean dialsOldAddress(Finding move, Finding link) {
        return move.code() == FindingCode.MOVED
                && link.code() == FindingCode.NO_CONNECTION
                && view.brokenLinks().stream()
                        .filter(each -> each.misdirected()
                                && move.nodes().contains(each.from().name()))
                        .anyMatch(each -> link.nodes()
                                .equals(List.of(each.from().name(), each.to().name())));
    }

    /**
     * Returns whether the finding says that a member has moved, and another member has the same id.
     * That happens while one of them is replacing the other. The move of one does not explain that
     * the other is unreachable.
     */
    private boolean isMoveOfANamesake(Finding finding) {
        return finding.code() == FindingCode.MOVED
                && view.allCalled(finding.nodes().get(0)).size() > 1;
    }

    private boolean hitsVoter(Finding fault) {
        return fault.nodes().stream()
                .flatMap(id -> view.allCalled(id).stream())
                .anyMatch(NodeView::isVoter);
    }

    /**
     * Returns whether the cause concerns several nodes, such as a broken link, but is not a broken
     * link between the symptom's node and the leader. Such a cause cannot explain that the node
     * lags or is cut off.
     */
    private boolean sparesLeadersLink(Finding cause, Finding symptom) {
        String leader = view.leader();
        return cause.nodes().size() > 1
                && leader != null
                && (cause.code() != FindingCode.NO_CONNECTION
                        || !cause.nodes().contains(leader)
                        || symptom.nodes().contains(leader));
    }

    /** Returns whether two findings are the same problem on two different nodes. */
    private boolean areAlike(Finding one, Finding other) {
        return one.code() == other.code()
                && one.soleNode() != null
                && other.soleNode() != null
                && !one.nodes().equals(other.nodes())
                && one.groupValues() != null
                && other.groupValues() != null
                && comparedValues(one).equals(comparedValues(other));
    }

    /**
     * Returns what must be equal for two nodes to share a report: the values that were passed to
     * {@link Finding#groupedBy}, and the actions and commands of its advice. The wording plays no
     * part. The node's own id and addresses are blanked in each value, so that the paths /data/n1
     * and /data/n2 count as equal, and so do the arguments caught-up=n1 and caught-up=n2.
     *
     * <p>The advice for members that have moved is not compared, because the command for one of
     * them also tells the cluster where the others are.
     */
    private List<String> comparedValues(Finding finding) {
        List<String> values = new ArrayList<>(Objects.requireNonNull(finding.groupValues()));
        if (finding.code() != FindingCode.MOVED) {
            finding.steps()
                    .forEach(step ->
                            values.add(step.kind() + " " + step.deed() + " " + step.arguments()));
        }
        Pattern own = ownNames(finding);
        return values.stream().map(value -> own.matcher(value).replaceAll("")).toList();
    }

    /** Returns a pattern that matches the id and any address of the finding's node. */
    private Pattern ownNames(Finding finding) {
        String id = finding.nodes().get(0);
        return Pattern.compile(Stream.concat(
                        Stream.of(
                                id,
                                finding.evidence().getOrDefault("address", id).toString()),
                        view.nodes().stream()
                                .filter(node -> node.name().equals(id))
                                .flatMap(node -> Stream.of(node.address(), node.actualAddress())))
                .sorted(Comparator.reverseOrder())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<!\\w)(", ")(?!\\w)")));
    }
}
