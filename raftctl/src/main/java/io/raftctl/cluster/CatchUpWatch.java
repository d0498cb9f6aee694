package io.raftctl.cluster;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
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
    /** The slowest rate at which a starting node is expected to load its data. */
    private static final long LOADED_BYTES_PER_SECOND = 8 << 20;

    private final Machine machine;
    private final long beganAt;
    private final ProgressReporter progress;
    private final Map<ByteString, Member> members = new HashMap<>();

    public CatchUpWatch(Globals globals) {
        machine = globals.machine();
        beganAt = machine.nanoTime();
        progress = globals.progress();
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
                        .hasAdvanced(view, node, status);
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
        private final TransferWatch transfer = new TransferWatch();
        private long applied;

        Member(long goal, long applied) {
            this.goal = goal;
            this.applied = applied;
        }

        boolean hasAdvanced(ClusterView view, NodeView node, Status status) {
            if (status.getAppliedIndex() >= goal && !TransferWatch.isUnderWay(node)) {
                return false;
            }
            TransferWatch.Activity activity = TransferWatch.activity(view, node);
            if (activity != null && transfer.hasAdvanced(view, node)) {
                progress.showIfSlow(activity.doneBytes(), activity.totalBytes(), activity.text());
            } else if (status.getAppliedIndex() > applied) {
                progress.showIfSlow(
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
            return true;
        }
    }
}
