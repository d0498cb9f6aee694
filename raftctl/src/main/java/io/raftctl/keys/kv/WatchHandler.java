package io.raftctl.keys.kv;

import java.time.Duration;

/**
 * Handles the notices that {@code raftctl kv watch} produces, such as the change of a key. An
 * implementation either prints each notice or runs a command for it. It also saves the watch's
 * place, which is the position from which a restarted watch continues.
 */
interface WatchHandler {
    /**
     * Receives the next notice. The handler may delay processing it until a later {@link #flush}.
     */
    void accept(ChangeNotice notice, WatchPlace after);

    /**
     * Processes any delayed notices whose delay has ended, and saves the place if no notice
     * remains. All notices before {@code place} have already been given to this handler.
     */
    void flush(WatchPlace place);

    /** Returns how long the watch may wait for changes before it calls {@link #flush} again. */
    default Duration patience() {
        return Duration.ofHours(1);
    }
}
