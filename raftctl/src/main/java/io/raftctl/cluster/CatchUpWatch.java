package io.raftctl.cluster;

import com.google.protobuf.ByteString;

import io.raftctl.cli.DelayedProgress;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells from successive views whether a member is still catching up, and shows how far it is. Each
 * member's goal is what was committed when it first answered, so later writes cannot prolong a wait
 * for ever.
 */
public final class CatchUpWatch {
    /** How often a member may go through a snapshot that it has received. */
    private static final int PASSES = 4;

    private final DelayedProgress progress;
    private final Map<ByteString, Member> members = new HashMap<>();

    public CatchUpWatch(DelayedProgress progress) {
        this.progress = progress;
    }

    /** Returns whether a member has come closer to its goal since the last view. */
    public boolean hasAdvanced(ClusterView view) {
        long committed = view.members().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .mapToLong(Status::getCommitIndex)
                .max()
                .orElse(0);
        boolean advanced = false;
        for (NodeView node : view.members()) {
            Status status = node.status();
            if (status != null) {
                advanced |= members.computeIfAbsent(
                                status.getDisk(),
                                disk -> new Member(committed, status.getAppliedIndex()))
                        .hasAdvanced(node, status);
            }
        }
        return advanced;
    }

    private final class Member {
        private final long goal;
        private final SnapshotWatch snapshots = new SnapshotWatch();
        private long applied;
        private long received;

        /**
         * The most work on snapshots that counts, so that a transfer which keeps failing does not.
         */
        private long maxWorkedBytes = Long.MAX_VALUE;

        Member(long goal, long applied) {
            this.goal = goal;
            this.applied = applied;
        }

        boolean hasAdvanced(NodeView node, Status status) {
            if (status.getAppliedIndex() >= goal && !SnapshotWatch.isLoading(node)) {
                return false;
            }
            var transfer = node.transfer();
            long bytes = transfer == null ? 0 : transfer.doneBytes();
            if (transfer != null && bytes > received) {
                maxWorkedBytes = status.getSnapshotWrittenBytes() + PASSES * transfer.totalBytes();
            }
            if (snapshots.hasAdvanced(node) && status.getSnapshotWrittenBytes() <= maxWorkedBytes) {
                SnapshotTransfer work = status.getSnapshotWork();
                if (status.hasSnapshotWork()) {
                    show(
                            node.name() + " is " + work.getKind(),
                            work.getDoneBytes(),
                            work.getTotalBytes());
                }
            } else if (transfer != null && bytes > received) {
                show(node.name() + " receives", bytes, transfer.totalBytes());
            } else if (status.getAppliedIndex() > applied) {
                progress.show(
                        status.getAppliedIndex(),
                        goal,
                        node.name() + " is catching up: "
                                + Phrases.count(
                                        Math.max(0, goal - status.getAppliedIndex()),
                                        "entry",
                                        "entries")
                                + " left");
            } else {
                return false;
            }
            applied = Math.max(applied, status.getAppliedIndex());
            received = Math.max(received, bytes);
            return true;
        }

        private void show(String activity, long done, long total) {
            progress.show(done, total, activity + " a snapshot: " + Phrases.sizeOf(done, total));
        }
    }
}
