package io.raftctl.kv;

import java.time.Duration;

/** Prints the notices of a watch or runs a command for them, and records how far it has come. */
interface WatchHandler {
    /** Takes the next notice. The handler may hold it back until a later {@link #flush}. */
    void accept(ChangeNotice notice, WatchPlace after);

    /**
     * Finishes the work that is due. All notices before {@code place} have already been given to
     * this handler.
     */
    void flush(WatchPlace place);

    /** Returns how long the watch may wait for changes before it calls {@link #flush} again. */
    default Duration patience() {
        return Duration.ofHours(1);
    }
}
