package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Verdict;
import io.raftd.text.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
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
 * @param present what is wrong now
 */
public record Assessment(ClusterView view, Findings present) {
    /**
     * One problem that keeps the cluster from being healthy. Either the client library or one of
     * raftctl's {@link Rules} has found it.
     *
     * @param node the id of the affected node, or null if the problem concerns several nodes or the
     *     whole cluster
     */
    public record Problem(FindingCode code, @Nullable String node, String message) {}

    public static Assessment of(ClusterView view) {
        return of(view, false, node -> null);
    }

    /**
     * Judges a cluster for a display that stays open.
     *
     * @param hasKeys whether the advice may tell the user to press a key of the dashboard
     * @param silentMs gives the milliseconds since a node last answered, or null if that is unknown
     */
    public static Assessment of(
            ClusterView view, boolean hasKeys, Function<NodeView, @Nullable Long> silentMs) {
        return new Assessment(view, new Findings(view, hasKeys, silentMs));
    }

    /** Returns the names of the rules behind {@link #advisories}. */
    public static List<String> ruleNames() {
        return Rules.ADVISORY.stream().map(Map.Entry::getKey).toList();
    }

    /** Returns what is wrong now, grouped by root cause, the worst group first. */
    public List<Cause> causes() {
        return present.causes();
    }

    /** Returns the risks, the recent trouble and the notes. They do not change the health. */
    public List<Finding> advisories() {
        return Rules.advise(view);
    }

    /** Returns all findings, ungrouped. */
    public List<Finding> findings() {
        return Stream.concat(present.all().stream(), advisories().stream())
                .distinct()
                .toList();
    }

    /** Returns the warnings that {@link #causes} neither contains nor explains. */
    public List<Cause> warnings() {
        List<Finding> now = present.all();
        return Causes.of(view, findings()).stream()
                .filter(cause -> cause.severity() != Severity.NOTE
                        && cause.findings().stream().noneMatch(now::contains))
                .toList();
    }

    public List<String> summary() {
        return present.summary();
    }

    public List<String> about(String node) {
        return present.about(node);
    }

    public List<Step> notes() {
        return present.notes();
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
                        ruleWarnings()
                                .map(finding -> new Problem(
                                        finding.code(), finding.soleNode(), finding.message())))
                .toList();
    }

    /**
     * Returns whether one of raftctl's {@link Rules} has found a warning or an error that concerns
     * the node with this id.
     */
    boolean warnsOf(String node) {
        return ruleWarnings().anyMatch(finding -> finding.nodes().contains(node));
    }

    private boolean hasWarnings() {
        return ruleWarnings().findAny().isPresent();
    }

    private Stream<Finding> ruleWarnings() {
        return present.ofRules().stream()
                .filter(finding -> finding.code().severity() != Severity.NOTE);
    }
}
