package io.raftctl.doctor;

import java.util.List;
import java.util.Map;

/** One thing to look into: a function of what was gathered. */
interface DoctorCheck {
    /** All of them, in the order in which findings of one severity are told. */
    List<Map.Entry<String, DoctorCheck>> ALL = List.of(
            Map.entry("health", new HealthCheck()),
            Map.entry("addresses", new AddressCheck()),
            Map.entry("leader", new LeadershipCheck()),
            Map.entry("state", new DigestCheck()),
            Map.entry("history", new DivergenceCheck()),
            Map.entry("configuration", new ConfigurationCheck()),
            Map.entry("hosts", new SharedHostCheck()),
            Map.entry("strangers", new NonMemberCheck()),
            Map.entry("replication", new ReplicationCheck()),
            Map.entry("connections", new ConnectionCheck()),
            Map.entry("disks", new DiskCheck()),
            Map.entry("clocks", new ClockCheck()),
            Map.entry("journals", new JournalCheck()),
            Map.entry("versions", new VersionCheck()),
            Map.entry("faults", new InjectedFaultCheck()));

    /** What is amiss; nothing when all is well. */
    List<Finding> examine(ClusterFacts facts);
}
