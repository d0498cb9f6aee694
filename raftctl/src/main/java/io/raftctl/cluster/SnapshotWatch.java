package io.raftctl.cluster;

import io.raftctl.cli.ProgressReporter;
import io.raftd.client.view.NodeView;
import io.raftd.names.SnapshotStep;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import org.jspecify.annotations.Nullable;

/** Follows one node's passes over snapshot files, during which its other figures stand still. */
public final class SnapshotWatch {
    /** More passes than one transfer needs, even if it must replace a damaged snapshot first. */
    private static final int MAX_PASSES = 8;

    private long counted = -1;
    private long doneBytes;
    private int passes;

    /** The node's newest snapshot when the wait began. */
    private long snapshotIndex = -1;

    /** Begins a new wait, because what the caller waits for has made progress. */
    public void reset() {
        snapshotIndex = -1;
        passes = 0;
    }

    /**
     * Returns whether the node has got further since the last call. Only one new snapshot and a few
     * passes count for each wait, because a busy node would otherwise hide a stall forever.
     */
    public boolean hasAdvanced(@Nullable NodeView node) {
        Status status = node == null ? null : node.status();
        if (status == null) {
            return false;
        }
        snapshotIndex = snapshotIndex < 0 ? status.getSnapshotIndex() : snapshotIndex;
        long before = counted;
        counted = status.getSnapshotWrittenBytes();
        boolean worked = before >= 0
                && counted != before
                && (status.getSnapshotIndex() == snapshotIndex || isLoading(node));
        passes += worked && hasEndedAPass(status) ? 1 : 0;
        doneBytes = status.getSnapshotWork().getDoneBytes();
        return worked && passes <= MAX_PASSES;
    }

    private boolean hasEndedAPass(Status status) {
        return !status.hasSnapshotWork() || status.getSnapshotWork().getDoneBytes() < doneBytes;
    }

    public static boolean isLoading(@Nullable NodeView node) {
        Status status = node == null ? null : node.status();
        return status != null
                && SnapshotStep.LOADING.is(status.getSnapshotWork().getKind());
    }

    /** Shows the node's pass, and returns whether it reports one. */
    public static boolean show(@Nullable Status status, ProgressReporter progress) {
        if (status == null || !status.hasSnapshotWork()) {
            return false;
        }
        SnapshotTransfer work = status.getSnapshotWork();
        progress.show(
                work.getDoneBytes(),
                Math.max(1, work.getTotalBytes()),
                status.getNode() + " is " + work.getKind() + " a snapshot: "
                        + Phrases.sizeOf(work.getDoneBytes(), work.getTotalBytes()));
        return true;
    }
}
