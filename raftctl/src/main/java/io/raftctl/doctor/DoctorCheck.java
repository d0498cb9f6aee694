package io.raftctl.doctor;

import java.util.List;

/** One thing to look into: a function of what was gathered. */
interface DoctorCheck {
    /** All of them, in the order in which findings of one severity are told. */
    List<DoctorCheck> ALL = List.of(
            new HealthCheck(),
            new AddressCheck(),
            new LeadershipCheck(),
            new DigestCheck(),
            new DivergenceCheck(),
            new ConfigurationCheck(),
            new SharedHostCheck(),
            new NonMemberCheck(),
            new ReplicationCheck(),
            new ConnectionCheck(),
            new DiskCheck(),
            new ClockCheck(),
            new JournalCheck(),
            new VersionCheck(),
            new InjectedFaultCheck());

    /** What it looks into, in a word. */
    String subject();

    /** What is amiss; nothing when all is well. */
    List<Finding> examine(ClusterFacts seen);
}
