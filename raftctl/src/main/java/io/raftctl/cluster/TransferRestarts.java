package io.raftctl.cluster;

import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Transfer;

import org.jspecify.annotations.Nullable;

/** Tells a transfer that starts over again and again from one that gets somewhere. */
public final class TransferRestarts {
    private static final int TOLERATED = 3;

    private long match;
    private long bytes;
    private int restarts;

    /** Takes the next view of the receiver. Returns whether its bytes no longer show progress. */
    public boolean areEndless(@Nullable NodeView receiver, long wantedIndex) {
        NodeView.Progress progress = receiver == null ? null : receiver.progress();
        Transfer transfer = receiver == null ? null : receiver.transfer();
        if (progress != null && progress.matchIndex() > match && match < wantedIndex) {
            match = progress.matchIndex();
            restarts = 0;
        }
        if (transfer != null) {
            restarts += transfer.doneBytes() < bytes ? 1 : 0;
            bytes = transfer.doneBytes();
        }
        return restarts > TOLERATED;
    }
}
