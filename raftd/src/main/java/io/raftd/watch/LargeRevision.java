package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;

import org.jspecify.annotations.Nullable;

/**
 * The changes of one revision for one watch, which the watcher can read page by page, any number of
 * times. The watch stands still, and keeps the revision in the history, until {@link #done}.
 */
public final class LargeRevision {
    private final Watches watches;
    private final Watch watch;
    private final Position first;
    private final Position last;

    LargeRevision(Watches watches, Watch watch, Position last) {
        this.watches = watches;
        this.watch = watch;
        this.first = watch.next;
        this.last = last.atMost(Position.endOf(first.revision()));
    }

    public long revision() {
        return first.revision();
    }

    /**
     * Returns the page after {@code previous}, or the first page if that is null. The last page is
     * the one that is no fragment. Returns null if the node had to drop the revision.
     */
    public @Nullable WatchPage pageAfter(@Nullable WatchPage previous, WorkBudget budget) {
        return watches.pages.read(watch, previous == null ? first : previous.next, last, budget);
    }

    /** Lets the watch continue behind the revision, unless it was closed. */
    public void done() {
        if (watch.state == Watch.State.PAUSED) {
            watch.next = Position.startOf(first.revision() + 1);
            watches.settle(watch);
        }
    }
}
