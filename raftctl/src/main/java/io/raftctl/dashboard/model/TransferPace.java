package io.raftctl.dashboard.model;

import io.raftctl.cluster.view.NodeView;

import org.jspecify.annotations.Nullable;

/**
 * How far a transfer had come at the first and at the latest poll that saw it. A node estimates the
 * time left only while it receives the snapshot file, and not for the history that follows.
 */
public record TransferPace(long firstMs, long firstBytes, long lastMs, long lastBytes) {
    /** Starts afresh if the transfer is new, or has begun again. */
    static TransferPace of(@Nullable TransferPace before, long timeMs, long doneBytes) {
        return before == null || doneBytes < before.lastBytes
                ? new TransferPace(timeMs, doneBytes, timeMs, doneBytes)
                : new TransferPace(before.firstMs, before.firstBytes, timeMs, doneBytes);
    }

    /** Returns the transfer with an estimate from this pace, unless it has one or has not moved. */
    public NodeView.Transfer estimated(NodeView.Transfer transfer) {
        long left = transfer.totalBytes() - transfer.doneBytes();
        if (transfer.etaMs() != null || left <= 0 || lastBytes == firstBytes) {
            return transfer;
        }
        double msPerByte = (double) (lastMs - firstMs) / (lastBytes - firstBytes);
        return new NodeView.Transfer(
                transfer.kind(),
                transfer.doneBytes(),
                transfer.totalBytes(),
                Math.round(left * msPerByte));
    }
}
