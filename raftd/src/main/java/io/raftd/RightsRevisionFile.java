package io.raftd;

import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the revision of the users and roles that a node must reach before it goes by them. A node
 * that replays its log would otherwise pass through rights that are long gone.
 */
final class RightsRevisionFile {
    private static final Logger log = LoggerFactory.getLogger(RightsRevisionFile.class);

    private final Path file;
    private final Executor background;

    RightsRevisionFile(Path directory, Executor background) {
        file = directory.resolve(".rights-revision");
        this.background = background;
    }

    /** Returns 0 if there is no file. If it is unreadable, no revision is recent enough. */
    long read() {
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (IOException | NumberFormatException e) {
            log.warn("cannot read {}: {}; passwords wait for a leader", file, e.getMessage());
            return Long.MAX_VALUE;
        }
    }

    void save(long revision) {
        background.execute(() -> {
            try {
                AtomicFile.replace(file, revision + "\n", "rw-------", true);
            } catch (IOException e) {
                log.warn("cannot write {}: {}", file, FileProblem.reason(e));
            }
        });
    }
}
