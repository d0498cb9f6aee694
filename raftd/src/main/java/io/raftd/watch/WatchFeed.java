package io.raftd.watch;

import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watches that share one way to a client, such as a connection or a stream. While that way has
 * space, the watches that are behind take turns, a page each, unless one {@link Watcher#holdsFeed}.
 */
public final class WatchFeed {
    private final Watches watches;
    private final Consumer<Job> lane;
    private final BooleanSupplier hasSpace;
    private final Set<Watch> behind = new LinkedHashSet<>();
    private boolean submitted;

    /** The watch that has had the last turn, if it keeps the next one too. */
    private @Nullable Watch holder;

    /** Whether the feed has found space since {@link #isStalled} last looked. */
    private boolean moved;

    private long movedAt;

    WatchFeed(Watches watches, Consumer<Job> lane, BooleanSupplier hasSpace) {
        this.watches = watches;
        this.lane = lane;
        this.hasSpace = hasSpace;
    }

    /**
     * Opens a watch. The watcher is not called within this method.
     *
     * @param from the first revision to deliver, or 0 to start with the store's next revision
     * @param previous whether the watcher needs each key's previous item
     */
    public Watch open(KeyRange keys, long from, boolean previous, Watcher watcher) {
        return watches.open(this, keys, from, previous, watcher);
    }

    /** Continues the delivery. The owner calls this when it has space again. */
    public void resume() {
        if (!submitted && !behind.isEmpty()) {
            submitted = true;
            lane.accept(this::deliver);
        }
    }

    void add(Watch watch) {
        moved |= behind.isEmpty();
        behind.add(watch);
        resume();
    }

    void remove(Watch watch) {
        behind.remove(watch);
        holder = holder == watch ? null : holder;
    }

    /** Returns whether the client has had no space for this long. Call this regularly. */
    boolean isStalled(long now, long patience) {
        if (moved) {
            moved = false;
            movedAt = now;
        }
        return now - movedAt > patience;
    }

    private boolean deliver(WorkBudget budget) {
        while (!behind.isEmpty() && hasSpace.getAsBoolean()) {
            moved = true;
            if (budget.isUsedUp()) {
                return true;
            }
            Watch first = holder == null ? behind.iterator().next() : holder;
            behind.remove(first);
            Position from = first.next;
            watches.deliverPage(first, budget);
            // What a watch waits for may have left the cache before the others have had their
            // turns.
            boolean waits = budget.isWaiting() && first.next.equals(from);
            holder = (waits || first.watcher.holdsFeed()) && behind.contains(first) ? first : null;
            budget.spend(4L * WorkBudget.KEY);
        }
        submitted = false;
        return false;
    }
}
