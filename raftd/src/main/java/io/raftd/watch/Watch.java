package io.raftd.watch;

import io.raftd.keys.KeyRange;
import io.raftd.kv.Change;

import java.util.ArrayList;
import java.util.List;

/** An open watch on a range of keys. */
public final class Watch {
    final KeyRange keys;
    final boolean previous;
    final Watcher watcher;

    /** The first revision that may still need to be delivered. */
    long next;

    /** The changes that a current watch has collected in this turn. */
    List<Change> collected = new ArrayList<>();

    /** The size of the changes that were collected, or that arrived while the watch was blocked. */
    long waitingBytes;

    /** The size of the page that the watcher had no room for, or 0. */
    long blockedPageBytes;

    State state = State.CURRENT;

    /** A blocked watch lags because its watcher has no room. */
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
