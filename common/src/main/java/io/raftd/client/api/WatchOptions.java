package io.raftd.client.api;

/** Says where a watch starts and what it delivers. Instances are immutable. */
public final class WatchOptions {
    final long from;
    final boolean initial;
    final boolean previous;

    private WatchOptions(long from, boolean initial, boolean previous) {
        this.from = from;
        this.initial = initial;
        this.previous = previous;
    }

    /** Starts with the next change. */
    public static WatchOptions fromNow() {
        return new WatchOptions(0, false, false);
    }

    /** Starts with the changes of this revision, which must be at least 1. */
    public static WatchOptions from(long revision) {
        if (revision < 1) {
            throw new IllegalArgumentException("revision " + revision + " must be at least 1");
        }
        return new WatchOptions(revision, false, false);
    }

    /** Starts with the keys that exist now, and continues with their changes. */
    public static WatchOptions initial() {
        return new WatchOptions(0, true, false);
    }

    /** Also delivers {@link KeyEvent#previous}. */
    public WatchOptions withPrevious() {
        return new WatchOptions(from, initial, true);
    }
}
