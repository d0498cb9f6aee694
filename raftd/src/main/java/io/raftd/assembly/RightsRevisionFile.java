package io.raftd.assembly;

import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the revision of the users and roles that a node must reach before it goes by them. A node
 * that replays its log would otherwise pass through rights that are long gone.
 */
final class RightsRevisionFile {
    private static final Logger log = LoggerFactory.getLogger(RightsRevisionFile.class);

    private final HiddenFile file;
    private final Executor background;

    RightsRevisionFile(DataFiles directory, Executor background) {
        file = new HiddenFile(directory, DirectoryLayout.RIGHTS_REVISION);
        this.background = background;
    }

    /** Returns 0 if there is no file. If it is unreadable, no revision is recent enough. */
    long read() {
        try {
            return Long.parseLong(Objects.requireNonNullElse(file.read(), "0").strip());
        } catch (IOException | NumberFormatException e) {
            log.warn(
                    "cannot read {}: {}; password logins are refused until there is a leader",
                    file.name(),
                    e.getMessage());
            return Long.MAX_VALUE;
        }
    }

    void save(long revision) {
        background.execute(() -> file.replace(revision + "\n"));
    }
}
