package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftctl.output.Text;
import io.raftd.protocol.wire.Status;

import java.util.ArrayList;
import java.util.List;

/** Finds members with little free disk space or slow fsyncs. */
final class DiskCheck implements DoctorCheck {
    /**
     * The space needed for new entries and a snapshot's temporary file. By default, the log grows
     * by 256 MiB between snapshots.
     */
    private static final long SPARE_BYTES = 512L << 20;

    /** An fsync counts as slow if it takes longer than the default heartbeat interval. */
    private static final long SLOW_FSYNC_US = 100_000;

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : facts.members()) {
            Status status = member.status();
            long needed = status.getLogBytes() + SPARE_BYTES;
            if (status.getDiskFreeBytes() < needed) {
                findings.add(low(member, needed));
            }
            if (status.hasForceP99Us() && status.getForceP99Us() > SLOW_FSYNC_US) {
                findings.add(slow(member));
            }
        }
        return findings;
    }

    private static Finding low(Answer member, long needed) {
        long free = member.status().getDiskFreeBytes();
        return Finding.of(
                        FindingCode.LOW_DISK,
                        member.name(),
                        "the disk of " + member.name() + " has " + Text.size(free)
                                + " left: as much again as its log takes, and "
                                + Text.size(SPARE_BYTES)
                                + " for new entries and a snapshot, are wanted",
                        "log stats --node " + member.name())
                .with("diskFreeBytes", free)
                .with("logBytes", member.status().getLogBytes())
                .with("wantedBytes", needed);
    }

    private static Finding slow(Answer member) {
        long p99 = member.status().getForceP99Us();
        return Finding.of(
                        FindingCode.SLOW_DISK,
                        member.name(),
                        "of the forces to the disk of " + member.name()
                                + ", one in a hundred takes " + ClusterFacts.duration(p99 / 1000)
                                + " or longer: more than a heartbeat, and whatever waits for"
                                + " that disk waits so long; if leaders change, raise"
                                + " --election-timeout",
                        "status -o wide")
                .with("forceP99Us", p99)
                .with("limitUs", SLOW_FSYNC_US);
    }
}
