package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;

import java.util.List;
import java.util.Map;

/** One check of {@code raftctl doctor}. A check is a pure function of the collected facts. */
interface DoctorCheck {
    /** All checks with their printed names. Findings of equal severity appear in this order. */
    List<Map.Entry<String, DoctorCheck>> ALL = List.of(
            Map.entry("health", new HealthCheck()),
            Map.entry("leader", new LeadershipCheck()),
            Map.entry("state", new DigestCheck()),
            Map.entry("history", new DivergenceCheck()),
            Map.entry("configuration", new ConfigurationCheck()),
            Map.entry("zones", new ZoneCheck()),
            Map.entry("replication", new ReplicationCheck()),
            Map.entry("connections", new ConnectionCheck()),
            Map.entry("writes", new SlowWriteCheck()),
            Map.entry("clocks", new ClockCheck()),
            Map.entry("journals", new JournalCheck()),
            Map.entry("versions", new VersionCheck()),
            Map.entry("passwords", new PasswordCheck()));

    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterFacts facts);
}
