package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;

import java.util.List;
import java.util.Map;

/**
 * Lists the rules that examine the statuses of the nodes. They run for each poll of the dashboard,
 * so they must be cheap. They must also work for {@code raftctl health --local}, whose view has a
 * single node and no list of members.
 */
final class Rules {
    /** The rules about now. What they find, other than a note, makes the cluster degraded. */
    private static final List<Rule> HEALTH =
            List.of(view -> SettingFindings.timerConflicts(SettingFindings.members(view)));

    /**
     * The rules about risks and recent trouble, with the names that {@code doctor} prints. What
     * they find does not change the health.
     */
    static final List<Map.Entry<String, Rule>> ADVISORY = List.of(
            Map.entry("addresses", AddressFindings::of),
            Map.entry("hosts", new SharedHostCheck()),
            Map.entry("strangers", NonMemberFindings::of),
            Map.entry("autopilot", new AutopilotCheck()),
            Map.entry("limits", new BudgetCheck()),
            Map.entry("disks", new DiskCheck()),
            Map.entry("archives", new ArchiveCheck()),
            Map.entry(
                    "settings", view -> SettingFindings.differences(SettingFindings.members(view))),
            Map.entry("faults", new InjectedFaultCheck()),
            Map.entry("incidents", new TroubleCheck()),
            Map.entry("changes", new UnappliedCheck()));

    private Rules() {}

    static List<Finding> apply(ClusterView view) {
        return HEALTH.stream().flatMap(rule -> rule.examine(view).stream()).toList();
    }

    static List<Finding> advise(ClusterView view) {
        return ADVISORY.stream()
                .flatMap(rule -> rule.getValue().examine(view).stream())
                .toList();
    }
}
