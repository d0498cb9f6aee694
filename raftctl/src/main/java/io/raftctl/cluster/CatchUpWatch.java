package io.raftctl.cluster;

import com.google.protobuf.ByteString;

import io.raftctl.cli.DelayedProgress;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tells from successive views whether a member is still catching up, and shows how far it is. Each
 * member's goal is what was committed when it first answered, so later writes cannot prolong a wait
 * for ever.
 */
public final class CatchUpWatch {
    /** How often a member may go through a snapshot that it has received. */
    private static final int PASSES = 4;

    /** The slowest rate at which a starting node is expected to load its data. */
    private static final long LOADED_BYTES_PER_SECOND = 8 << 20;

    private final Machine machine;
    private final long beganAt;
    private final DelayedProgress progress;
    private final Map<ByteString, Member> members = new HashMap<>();

    public CatchUpWatch(Globals globals) {
        machine = globals.machine();
        beganAt = machine.nanoTime();
        progress = globals.delayedProgress();
    }

    /**
     * Returns whether a member has come closer to its goal since the last view, or may be starting.
     */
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
        return advanced || mayBeStarting(view);
    }

    /**
     * Returns whether a silent member may still be loading as much data as the others have. A node
     * opens its port only after that, so that load balancers pass it by.
     */
    private boolean mayBeStarting(ClusterView view) {
        long bytes = view.members().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .mapToLong(status -> status.getStateSize() + status.getLogBytes())
                .max()
                .orElse(0);
        return view.members().stream().anyMatch(node -> !node.isReachable())
                && TimeUnit.NANOSECONDS.toSeconds(machine.nanoTime() - beganAt)
                        < bytes / LOADED_BYTES_PER_SECOND;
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
