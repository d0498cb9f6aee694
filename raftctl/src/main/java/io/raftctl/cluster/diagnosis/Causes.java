package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups findings by their root cause, so that an operator sees one report for one fault. A finding
 * is a single problem of a cluster. It joins a group if a finding of that group explains it, or if
 * the group's first finding (the "root") is the same problem on another node. Otherwise it becomes
 * the root of a new group.
 *
 * <p>Which finding explains which depends mainly on the role that {@link FindingCode} gives each
 * kind of finding. A <em>fault</em>, such as a dead disk, explains the <em>symptoms</em> of the
 * same node, such as lag. The faults and symptoms of voters explain the <em>outcomes</em>, which
 * are consequences for the whole cluster, such as a lost quorum.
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
        Optional<Integer> place = places().filter(i ->
                        found.get(i).findings().stream().anyMatch(each -> explains(each, finding)))
                .min(Comparator.comparing(i -> !isCuredWith(found.get(i), finding)))
                .or(() -> places().filter(i -> areAlike(found.get(i).root(), finding))
                        .findFirst());
        if (place.isPresent()) {
            found.set(place.get(), found.get(place.get()).with(finding));
        } else {
            found.add(new Cause(view, List.of(finding)));
        }
    }

    private Stream<Integer> places() {
        return IntStream.range(0, found.size()).boxed();
    }

    /**
     * Returns whether {@code outcome} is a consequence for the whole cluster whose advice would fix
     * the given cause. This decides which group an outcome joins if several groups explain it. For
     * example, a lost quorum with the advice "start n3" is printed under "n3 is unreachable". A
     * network split is preferred only for "no leader", and only if that advice names no node.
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
     * Returns whether the finding {@code missing} explains the finding {@code joiner}. It does if
     * the first reports a member that is unreachable or has moved, and the second reports that the
     * leader cannot automatically add a node which runs at that member's configured address.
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
     * Returns whether the finding {@code move}, that a node runs at a new address, explains the
     * finding {@code link}, that a connection fails. It does if the moved node is the one that
     * connects, and it uses an outdated address of its peer. The leader could not reach the moved
     * node, so that node has missed the configuration with the peer's new address.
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
     * Returns whether the finding says that a member has moved, while a second member has the same
     * id. Two members share an id while one is replacing the other. Findings name nodes only by id,
     * so without this check the move of one member would seem to explain why the other is
     * unreachable.
     */
    private boolean isMoveOfANamesake(Finding finding) {
        return finding.code() == FindingCode.MOVED
                && view.allCalled(finding.nodes().getFirst()).size() > 1;
    }

    private boolean hitsVoter(Finding fault) {
        return fault.nodes().stream()
                .flatMap(id -> view.allCalled(id).stream())
                .anyMatch(NodeView::isVoter);
    }

    /**
     * Returns whether {@code cause} is a problem among several nodes that cannot explain
     * {@code symptom}, such as the lag of a follower. Of such problems, only a broken link between
     * that follower and the leader explains the symptom. A broken link between two followers does
     * not. Returns false if the cause concerns a single node, or if there is no leader.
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
     * Returns the values that must be equal for the same finding on two nodes to be reported only
     * once. These are the values that were passed to {@link Finding#groupedBy}, and the kind,
     * action and command of each step of the finding's advice. The wording of the steps is ignored.
     * The id and the addresses of the finding's node are removed from each value, so that /data/n1
     * on n1 equals /data/n2 on n2.
     *
     * <p>The advice is not compared for members that have moved. One piece of advice is enough for
     * them all, because the command that updates one address also tells the cluster where the other
     * members are.
     */
    private List<String> comparedValues(Finding finding) {
        List<String> values = new ArrayList<>(Objects.requireNonNull(finding.groupValues()));
        if (finding.code() != FindingCode.MOVED) {
            finding.steps()
                    .forEach(step -> values.add(
                            step.kind() + " " + step.manualAction() + " " + step.arguments()));
        }
        Pattern own = ownNames(finding);
        return values.stream().map(value -> own.matcher(value).replaceAll("")).toList();
    }

    /** Returns a pattern that matches the id and any address of the finding's node. */
    private Pattern ownNames(Finding finding) {
        String id = finding.nodes().getFirst();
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
