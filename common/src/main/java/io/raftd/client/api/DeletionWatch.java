package io.raftd.client.api;

import io.raftd.client.ChangeFeed;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.HistoryOp;

import org.jspecify.annotations.Nullable;

/**
 * Runs a callback when one key is deleted. The deletion is detected even if the cluster has already
 * dropped it from the history of changes. Use this class only on the client's I/O thread.
 */
final class DeletionWatch {
    private final ClusterCalls calls;
    private final KeyItem item;
    private final int progressMs;
    private final Runnable deleted;
    private @Nullable ChangeFeed feed;
    private boolean stopped;

    DeletionWatch(ClusterCalls calls, KeyItem item, int progressMs, Runnable deleted) {
        this.calls = calls;
        this.item = item;
        this.progressMs = progressMs;
        this.deleted = deleted;
    }

    /** Watches the changes after {@code revision}. The key must have existed at that revision. */
    void startAfter(long revision) {
        HistoryOp.Watch watch = HistoryOp.Watch.newBuilder()
                .setKeys(Keys.of(item.key()).wire)
                .setFrom(revision + 1)
                .setProgressMs(progressMs)
                .build();
        feed = new ChangeFeed(calls.wire, watch, this::changed, _ -> readSoon());
        feed.start();
    }

    private void changed(ChangePage page) {
        if (page.getChangesList().stream().map(KeyEvent::of).anyMatch(KeyEvent::isDelete)) {
            report();
        }
    }

    /** Reads the key after a pause, to find out whether it was deleted while the watch was down. */
    private void readSoon() {
        if (!stopped) {
            calls.wire.schedule(
                    ChangeFeed.RETRY_DELAY,
                    () -> calls.when(
                            calls.reads.page(TxnOp.get(Keys.of(item.key())).keysOnly()),
                            this::read,
                            _ -> readSoon()));
        }
    }

    private void read(KeyListing found) {
        if (stopped) {
            return;
        }
        if (found.items().stream().anyMatch(now -> now.createRevision() == item.createRevision())) {
            startAfter(found.revision());
        } else {
            report();
        }
    }

    private void report() {
        stop();
        deleted.run();
    }

    void stop() {
        stopped = true;
        if (feed != null) {
            feed.stop();
        }
    }
}
