package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;

import java.util.List;
import java.util.function.Function;

/**
 * The health checks that raftctl adds to those of the client library. A rule is a function that
 * takes a {@link ClusterView}, which holds the status that each node gave when raftctl last asked.
 * It returns the problems that it finds, each as a {@link Finding} with a message and advice. The
 * commands {@code status}, {@code health} and {@code doctor} and the dashboard all show them.
 *
 * <p>To add a rule, write such a function and list it in {@code ALL}.
 * {@link SettingFindings#timerConflicts} shows how to build a finding.
 *
 * <p>Rules run each time the dashboard redraws, so they must be cheap. They must also work for
 * {@code raftctl health --local}, whose view has a single node and no list of members.
 */
final class Rules {
    private static final List<Function<ClusterView, List<Finding>>> ALL =
            List.of(view -> SettingFindings.timerConflicts(SettingFindings.members(view)));

    private Rules() {}

    static List<Finding> apply(ClusterView view) {
        return ALL.stream().flatMap(rule -> rule.apply(view).stream()).toList();
    }
}
