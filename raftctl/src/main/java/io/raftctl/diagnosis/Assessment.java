package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster as raftctl reports it: healthy, degraded or unavailable. It combines the
 * problems that the client library has found in the nodes' statuses with those that raftctl's own
 * checks ({@link Rules}) find in the same statuses. The rules can make a healthy cluster degraded,
 * but never unavailable.
 *
 * @param view the status of each node, and the problems that the client library has found, which it
 *     calls "reasons"
 * @param ofRules what the rules have found, including notes, which do not affect the health
 */
public record Assessment(ClusterView view, List<Finding> ofRules) {
    /**
     * One problem that keeps the cluster from being healthy. Either the client library or one of
     * raftctl's {@link Rules} has found it.
     *
     * @param node the id of the affected node, or null if the problem concerns several nodes or the
     *     whole cluster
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

    /**
     * Returns whether one of raftctl's {@link Rules} has found a warning or an error that concerns
     * the node with this id.
     */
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
