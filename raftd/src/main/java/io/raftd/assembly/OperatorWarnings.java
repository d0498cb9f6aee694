package io.raftd.assembly;

import io.raftd.disk.SlowDiskDetector;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.events.DiskWarnings;
import io.raftd.text.Advice;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs advice and disk warnings for the operator whenever they change. */
final class OperatorWarnings {
    private static final Logger log = LoggerFactory.getLogger(OperatorWarnings.class);

    private final SlowDiskDetector slowDisk;
    private final DiskWarnings disk;
    private @Nullable Advice lastHint;
    private boolean wasSlow;

    OperatorWarnings(SlowDiskDetector slowDisk, DiskWarnings disk) {
        this.slowDisk = slowDisk;
        this.disk = disk;
    }

    void observe(Node node, long nowNs) {
        NodeStatus status = node.status();
        Advice hint = StatusReport.hint(status);
        if (hint != null && !hint.equals(lastHint)) {
            log.atWarn().addKeyValue("state", status.state()).log(hint.toString());
        }
        lastHint = hint;
        String slow = slowDisk.hint(nowNs);
        if (slow != null && !wasSlow) {
            log.warn(slow);
        }
        wasSlow = slow != null;
        disk.observe(status.alarms().full(), node.snapshotProblem());
        disk.observeDeletion(node.snapshotDeletionProblem());
        disk.observeDamage(status.snapshots().damage());
        disk.observeStall(status.alarms().diskStalledMs());
    }
}
