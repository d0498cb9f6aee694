package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;

import java.util.List;
import java.util.Map;

/**
 * Looks for risks or recent trouble in a view of the cluster. What a rule finds does not change the
 * health. Rules run for each poll of the dashboard, so they must be cheap.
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
            Map.entry("passwords", new PasswordCheck()),
            Map.entry("leader", Comparison.rule(LeadershipCheck::of)),
            Map.entry("state", Comparison.rule(polls -> new DigestCheck(polls.now()).uncompared())),
            Map.entry("configuration", Comparison.rule(ConfigurationCheck::of)),
            Map.entry("replication", Comparison.rule(ReplicationCheck::of)),
            Map.entry("connections", LinkFindings::of),
            Map.entry("writes", new SlowWriteCheck()),
            Map.entry("clocks", new ClockCheck()),
            Map.entry("journals", new JournalCheck()));

    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterView view);
}
