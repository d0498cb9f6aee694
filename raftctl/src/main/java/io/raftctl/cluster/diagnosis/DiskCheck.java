package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.files.FileSystemRisk;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/** Finds members with slow fsyncs or an unsuitable file system. */
final class DiskCheck implements Rule {

    /** An fsync counts as slow if it takes longer than this, and than a heartbeat interval. */
    private static final long SLOW_FSYNC_US = 100_000;

    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : Answer.members(view)) {
            Status status = member.status();

            long limitUs = Math.max(SLOW_FSYNC_US, Timers.of(status).heartbeatMs() * 1000);
            if (status.hasForceP99Us() && status.getForceP99Us() > limitUs) {
                findings.add(slow(member, limitUs));
            }
            Advice risk = FileSystemRisk.of(member.name(), status.getFileSystem());
            if (risk != null) {
                findings.add(risky(member, risk));
            }
        }
        return findings;
    }

    private static Finding risky(Answer member, Advice risk) {
        String type = member.status().getFileSystem();
        return Finding.of(
                        FindingCode.RISKY_FILE_SYSTEM,
                        member.name(),
                        risk.problem(),
                        Step.run("member", "can-stop", member.name()))
                .advising(risk.steps())
                .groupedBy(type)
                .with("fileSystem", type);
    }

    private static Finding slow(Answer member, long limitUs) {
        long p99 = member.status().getForceP99Us();
        return Finding.of(
                        FindingCode.SLOW_DISK,
                        member.name(),
                        "1% of the fsyncs on " + member.name() + " take " + Phrases.latency(p99)
                                + " or longer",
                        Step.run("status", "-o", "wide"))
                .advising(List.of(
                        Step.note(
                                "That is longer than a heartbeat interval, and can delay writes."),
                        Step.manual(
                                ManualAction.MEND_DISK,
                                "reduce other load on that disk, or use a faster disk",
                                member.name()),
                        Step.note("if the leader changes often, raise raftd's --election-timeout")))
                .groupedBy(Phrases.latency(p99))
                .with("forceP99Us", p99)
                .with("limitUs", limitUs);
    }
}
