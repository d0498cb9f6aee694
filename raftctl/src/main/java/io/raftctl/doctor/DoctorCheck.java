package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;

import java.util.List;
import java.util.Map;

/** A check that needs more than one status of each node. It is a pure function of the facts. */
interface DoctorCheck {
    /** All checks with their printed names. Findings of equal severity appear in this order. */
    List<Map.Entry<String, DoctorCheck>> ALL = List.of(
            Map.entry("leader", new LeadershipCheck()),
            Map.entry("state", new DigestCheck()),
            Map.entry("configuration", new ConfigurationCheck()),
            Map.entry("replication", new ReplicationCheck()),
            Map.entry("connections", new ConnectionCheck()),
            Map.entry("writes", new SlowWriteCheck()),
            Map.entry("clocks", new ClockCheck()),
            Map.entry("journals", new JournalCheck()));

    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterFacts facts);
}
