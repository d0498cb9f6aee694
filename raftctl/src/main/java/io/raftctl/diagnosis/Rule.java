package io.raftctl.diagnosis;

import io.raftctl.view.ClusterView;

import java.util.List;
import java.util.Map;

/**
 * Looks for risks or recent trouble in the statuses of the nodes. What a rule finds does not change
 * the health. Rules run for each poll of the dashboard, so they must be cheap.
 */
interface Rule {
    /** All rules, with the names that {@code doctor} prints. */
    List<Map.Entry<String, Rule>> ALL = List.of(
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
            Map.entry("changes", new UnappliedCheck()),
            Map.entry("voters", new VoterCheck()),
            Map.entry("versions", new VersionCheck()),
            Map.entry("zones", new ZoneCheck()),
            Map.entry("passwords", new PasswordCheck()));

    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterView view);
}
