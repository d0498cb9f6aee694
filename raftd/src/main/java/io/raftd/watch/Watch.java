package io.raftd.watch;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of one open watch, which is a subscription to the changes in a range of keys.
 * {@link Watches} updates this state, and delivers the changes to the watch's {@link Watcher}.
 */
public final class Watch {
    final KeyRange keys;
    final boolean previous;
    final Watcher watcher;

    /** The first revision that may still need to be delivered. */
    long next;

    /**
     * The changes collected in this turn of the event loop. Only a CURRENT watch collects changes.
     */
    List<Change> collected = new ArrayList<>();

    /** The size of the changes that were collected, or that arrived while the watch was blocked. */
    long waitingBytes;

    /** The size of the page of changes that the watcher could not accept yet, or 0. */
    long blockedPageBytes;

    State state = State.CURRENT;

    /**
     * A CURRENT watch receives changes as they are applied. A LAGGING watch must first catch up
     * from the store's history. A BLOCKED watch also has to catch up, but its watcher cannot accept
     * more changes yet.
     */
    enum State {
        CURRENT,
        LAGGING,
        BLOCKED,
        CLOSED
    }

    Watch(KeyRange keys, long from, boolean previous, Watcher watcher) {
        this.keys = keys;
        this.next = from;
        this.previous = previous;
        this.watcher = watcher;
    }

    /** Returns whether the watch has no older changes left to deliver. */
    public boolean isCurrent() {
        return state == State.CURRENT;
    }
}
