package io.raftd.client.api;

/**
 * The options of a watch, which streams the changes to keys. They set where the watch starts and
 * what it delivers.
 *
 * @param firstRevision the first revision to deliver, or 0 to start with the next change
 * @param listsKeys whether the watch delivers the existing keys before any changes. If true,
 *     {@code firstRevision} must be 0.
 * @param previous whether each event includes the key's state before the change
 *     ({@link KeyEvent#previous})
 */
public record WatchOptions(long firstRevision, boolean listsKeys, boolean previous) {
    /** Checks the revision. */
    public WatchOptions {
        if (firstRevision < 0 || listsKeys && firstRevision != 0) {
            throw new IllegalArgumentException(
                    "revision " + firstRevision + " must be " + (listsKeys ? "0" : "at least 0"));
        }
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
        return new WatchOptions(firstRevision, listsKeys, true);
    }
}
