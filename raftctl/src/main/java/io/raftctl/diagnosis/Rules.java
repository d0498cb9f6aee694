package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;

import java.util.List;
import java.util.function.Function;

/**
 * The health rules that raftctl adds to those of the client library. A rule looks at one poll of
 * the cluster and returns the problems that it finds, each with its wording and advice. Whatever a
 * rule returns is shown by {@code status}, {@code health}, {@code doctor} and the dashboard. For
 * example:
 *
 * <pre>{@code
 * private static List<Finding> swapping(ClusterView view) {
 *     return view.nodes().stream()
 *             .filter(node -> node.status() != null && node.status().getSwapping())
 *             .map(NodeView::name)
 *             .map(id -> Finding.of(SWAPPING, id, id + " is swapping", Step.run("doctor"))
 *                     .advising(List.of(Step.of("give its host more memory")))
 *                     .groupedBy())
 *             .toList();
 * }
 * }</pre>
 *
 * <p>Rules run for each frame of the dashboard, so they must be cheap. With {@code health --local}
 * they see a single node, and no list of members.
 */
final class Rules {
    private static final List<Function<ClusterView, List<Finding>>> ALL = List.of();

    private Rules() {}

    static List<Finding> apply(ClusterView view) {
        return ALL.stream().flatMap(rule -> rule.apply(view).stream()).toList();
    }
}
