package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster as raftctl reports it. It has two sources. {@code view} has the statuses
 * from one poll of the nodes, and the problems that the client library has found in them, which it
 * calls "reasons". raftctl checks the same statuses with further {@link Rules}. Those can make a
 * healthy cluster degraded, but never unavailable.
 *
 * @param ofRules what those further rules have found, including notes that do not affect the health
 */
public record Assessment(ClusterView view, List<Finding> ofRules) {
    /**
     * One problem that keeps the cluster from being healthy, as found by the client library or by a
     * rule.
     *
     * @param node the affected node, or null if it concerns several or the whole cluster
     */
    public record Problem(FindingCode code, @Nullable String node, String message) {}

    public static Assessment of(ClusterView view) {
        return new Assessment(view, Rules.apply(view));
    }

    public Health health() {
        return view.health() == Health.HEALTHY && hasWarnings() ? Health.DEGRADED : view.health();
    }

    public Verdict verdict() {
        return view.verdict() == Verdict.HEALTHY && hasWarnings()
                ? Verdict.DEGRADED
                : view.verdict();
    }

    /** Returns everything that keeps the cluster from being healthy. */
    public List<Problem> problems() {
        return Stream.concat(
                        view.reasons().stream()
                                .map(reason -> new Problem(
                                        FindingCode.of(reason), reason.node(), reason.message())),
                        warnings()
                                .map(finding -> new Problem(
                                        finding.code(), finding.soleNode(), finding.message())))
                .toList();
    }

    /** Returns whether a rule has found a warning or an error that concerns this node. */
    boolean warnsOf(String node) {
        return warnings().anyMatch(finding -> finding.nodes().contains(node));
    }

    private boolean hasWarnings() {
        return warnings().findAny().isPresent();
    }

    private Stream<Finding> warnings() {
        return ofRules.stream().filter(finding -> finding.code().severity() != Severity.NOTE);
    }
}
