package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which finding explains which, by the roles in {@link FindingCode}. */
public final class Causes {
    private final ClusterView view;
    private final List<Cause> found = new ArrayList<>();

    private Causes(ClusterView view) {
        this.view = view;
    }

    /** Puts each finding into one cause. The worst cause comes first. */
    public static List<Cause> of(ClusterView view, List<Finding> findings) {
        Causes causes = new Causes(view);
        findings.stream()
                .sorted(Comparator.comparing(Finding::code)
                        .thenComparing(finding ->
                                finding.nodes().size() == 1 ? finding.nodes().get(0) : ""))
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

    /** Returns whether an outcome's steps deal with this cause, rather than with another fault. */
    private static boolean isCuredWith(Cause cause, Finding outcome) {
        List<String> nodes =
                outcome.steps().stream().flatMap(step -> step.nodes().stream()).toList();
        return outcome.code().traits.role == Traits.Role.OUTCOME
                && (cause.root().code() == FindingCode.NETWORK_SPLIT
                        ? outcome.code() == FindingCode.NO_LEADER && nodes.isEmpty()
                        : cause.nodes().stream().anyMatch(nodes::contains));
    }

    private boolean explains(Finding cause, Finding effect) {
        Traits.Role role = cause.code().traits.role;
        boolean hinders = role == Traits.Role.FAULT
                || role == Traits.Role.SYMPTOM && cause.code().severity() != Severity.NOTE;
        boolean named =
                effect.code().traits.causes.contains(cause.code()) && !isMoveOfANamesake(cause);
        boolean sameNode = !effect.nodes().isEmpty() && cause.nodes().containsAll(effect.nodes());
        return switch (effect.code().traits.role) {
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

    /** Returns whether a joining node is blocked at a missing or moved member's address. */
    private static boolean occupiesAddress(Finding missing, Finding joiner) {
        boolean moved = missing.code() == FindingCode.MOVED;
        Object address = missing.evidence().get(moved ? "configAddress" : "address");
        return (moved || missing.code() == FindingCode.UNREACHABLE)
                && joiner.code() == FindingCode.AUTOPILOT_BLOCKED
                && address != null
                && address.equals(joiner.evidence().get("address"));
    }

    /** Returns whether a link fails because a moved node has not learned its peer's address. */
    private boolean dialsOldAddress(Finding move, Finding link) {
        return move.code() == FindingCode.MOVED
                && link.code() == FindingCode.NO_CONNECTION
                && view.brokenLinks().stream()
                        .filter(each -> each.misdirected()
                                && move.nodes().contains(each.from().name()))
                        .anyMatch(each -> link.nodes()
                                .equals(List.of(each.from().name(), each.to().name())));
    }

    private boolean isMoveOfANamesake(Finding finding) {
        return finding.code() == FindingCode.MOVED
                && view.allCalled(finding.nodes().get(0)).size() > 1;
    }

    private boolean hitsVoter(Finding fault) {
        return fault.nodes().stream()
                .flatMap(id -> view.allCalled(id).stream())
                .anyMatch(NodeView::isVoter);
    }

    /** Returns whether the cause is broken links, none of them from this node to the leader. */
    private boolean sparesLeadersLink(Finding cause, Finding symptom) {
        String leader = view.leader();
        return cause.nodes().size() > 1
                && leader != null
                && (cause.code() != FindingCode.NO_CONNECTION
                        || !cause.nodes().contains(leader)
                        || symptom.nodes().contains(leader));
    }

    /** Returns whether two findings say and advise the same, apart from ids and addresses. */
    private boolean areAlike(Finding one, Finding other) {
        return one.code() == other.code()
                && one.nodes().size() == 1
                && other.nodes().size() == 1
                && !one.nodes().equals(other.nodes())
                && !one.code().isDivergence()
                && withoutNode(one).equals(withoutNode(other));
    }

    /**
     * Returns what is printed for a finding, without its node's id and addresses. It omits the
     * steps of a move, because the first update tells the nodes all addresses.
     */
    private String withoutNode(Finding finding) {
        String id = finding.nodes().get(0);
        String names = Stream.concat(
                        Stream.of(
                                id,
                                finding.evidence().getOrDefault("address", id).toString()),
                        view.nodes().stream()
                                .filter(node -> node.name().equals(id))
                                .flatMap(node -> Stream.of(node.address(), node.actualAddress())))
                .sorted(Comparator.reverseOrder())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<!\\w)(", ")(?!\\w)"));
        String text =
                finding.brief() + (finding.code() == FindingCode.MOVED ? "" : finding.steps());
        return text.replaceAll(names, "");
    }
}
