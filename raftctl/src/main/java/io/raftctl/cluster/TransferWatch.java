package io.raftctl.cluster;

import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TransferReport;
import io.raftd.text.Phrases;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows the transfer of a snapshot to one member, by what the nodes report about it. */
public final class TransferWatch {
    /** A transfer that begins again more often than this is getting nowhere. */
    private static final int TOLERATED_RESTARTS = 3;

    private final Map<Run, Long> reached = new HashMap<>();
    private int firstRestarts = Integer.MAX_VALUE;

    /** What a transfer is busy with, such as "n4 is loading a snapshot", and how far that is. */
    public record Activity(
            String name,
            long doneBytes,
            long totalBytes,
            @Nullable Long etaMs) {
        /** Returns a node's pass over a snapshot file. */
        public static Activity of(String node, SnapshotTransfer pass) {
            return new Activity(
                    node + " is " + pass.getKind() + " a snapshot",
                    pass.getDoneBytes(),
                    pass.getTotalBytes(),
                    null);
        }

        /** Returns the transfer of a snapshot to a node. */
        public static Activity of(String node, NodeView.Transfer bytes) {
            return new Activity(
                    node + " is receiving a snapshot",
                    bytes.doneBytes(),
                    bytes.totalBytes(),
                    bytes.etaMs());
        }

        /** Returns the average rate so far, from which the node has estimated the time, or null. */
        public @Nullable Long bytesPerSecond() {
            return etaMs == null || etaMs <= 0 || doneBytes >= totalBytes
                    ? null
                    : (Long) Math.round((totalBytes - doneBytes) * 1000.0 / etaMs);
        }

        public String text() {
            return name + ": " + Phrases.sizeOf(doneBytes, totalBytes)
                    + (etaMs == null ? "" : ", " + roughly(etaMs) + " left");
        }

        public void show(ProgressReporter progress) {
            progress.show(doneBytes, Math.max(1, totalBytes), text());
        }
    }

    /** One go at an activity. */
    private record Run(String name, long totalBytes, int restarts) {}

    /** Formats an estimated duration, rounded up to whole seconds. */
    public static String roughly(long millis) {
        return "about " + Phrases.duration(Math.max(1, (millis + 999) / 1000) * 1000);
    }

    /** Returns a member's report. It is empty if the member has none, or does not answer. */
    public static TransferReport report(@Nullable NodeView member) {
        Status status = member == null ? null : member.status();
        return status == null ? TransferReport.getDefaultInstance() : status.getTransferReport();
    }

    /** Returns whether a member says that it is receiving or loading a snapshot. */
    public static boolean isUnderWay(@Nullable NodeView member) {
        TransferReport report = report(member);
        return report.getIndex() > 0 && report.getResult().isEmpty();
    }

    /** Returns what the transfer to a member is busy with, or null if there is none. */
    public static @Nullable Activity activity(ClusterView view, @Nullable NodeView member) {
        if (member == null) {
            return null;
        }
        if (report(member).hasPass()) {
            return Activity.of(member.name(), report(member).getPass());
        }
        NodeView leader = view.leaderNode();
        Status sender = leader == null ? null : leader.status();
        if (sender != null && sender.hasSnapshotWork() && !sender.getSnapshotWorkDelaysNoPeer()) {
            return Activity.of(sender.getNode(), sender.getSnapshotWork());
        }
        NodeView.Transfer bytes = member.transfer();
        return bytes == null ? null : Activity.of(member.name(), bytes);
    }

    /** Returns whether the transfer has got further than in all earlier views. */
    public boolean hasAdvanced(ClusterView view, @Nullable NodeView member) {
        Activity now = activity(view, member);
        if (now == null || member == null || member.status() == null && member.transfer() == null) {
            return false;
        }
        int restarts = report(member).getRestarts();
        if (report(member).getIndex() > 0) {
            firstRestarts = Math.min(firstRestarts, restarts);
        }
        Run run = new Run(now.name, now.totalBytes, restarts);
        long before = reached.getOrDefault(run, -1L);
        reached.put(run, Math.max(before, now.doneBytes));
        return now.doneBytes > before && restarts - firstRestarts <= TOLERATED_RESTARTS;
    }
}
