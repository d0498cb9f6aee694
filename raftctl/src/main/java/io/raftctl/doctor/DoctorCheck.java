package io.raftctl.doctor;

import io.raftctl.diagnosis.AddressFindings;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.NonMemberFindings;
import io.raftctl.diagnosis.SettingFindings;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One check of {@code raftctl doctor}. A check is a pure function of the collected facts. */
interface DoctorCheck {
    /** All checks with their printed names. Findings of equal severity appear in this order. */
    List<Map.Entry<String, DoctorCheck>> ALL = List.of(
            Map.entry("health", new HealthCheck()),
            Map.entry("addresses", facts -> AddressFindings.of(facts.now())),
            Map.entry("leader", new LeadershipCheck()),
            Map.entry("state", new DigestCheck()),
            Map.entry("history", new DivergenceCheck()),
            Map.entry("configuration", new ConfigurationCheck()),
            Map.entry("hosts", both(new SharedHostCheck(), new ZoneCheck())),
            Map.entry("strangers", facts -> NonMemberFindings.of(facts.now())),
            Map.entry("autopilot", new AutopilotCheck()),
            Map.entry("replication", new ReplicationCheck()),
            Map.entry("connections", new ConnectionCheck()),
            Map.entry("limits", new BudgetCheck()),
            Map.entry("disks", new DiskCheck()),
            Map.entry("archives", new ArchiveCheck()),
            Map.entry("writes", new SlowWriteCheck()),
            Map.entry("clocks", new ClockCheck()),
            Map.entry("journals", new JournalCheck()),
            Map.entry("versions", new VersionCheck()),
            Map.entry(
                    "settings",
                    facts -> SettingFindings.differences(SettingFindings.members(facts.now()))),
            Map.entry("passwords", new PasswordCheck()),
            Map.entry("faults", new InjectedFaultCheck()));

    private static DoctorCheck both(DoctorCheck first, DoctorCheck second) {
        return facts -> Stream.of(first, second)
                .flatMap(check -> check.examine(facts).stream())
                .toList();
    }

    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterFacts facts);
}
