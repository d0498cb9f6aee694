package io.raftd.client.api;

/**
 * Says where a watch starts and what it delivers.
 *
 * @param firstRevision the first revision to deliver, or 0 for the next one
 * @param listsKeys whether the existing keys come first; {@code firstRevision} must then be 0
 * @param previous whether events have {@link KeyEvent#previous}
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
