package io.raftd.server.housekeeping;

import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small text file that a background thread replaces atomically. If the text changes several times
 * before the thread runs, only the latest text is written. The node does not depend on the file, so
 * a failed write only logs a warning.
 */
final class BackgroundFile {
    private static final Logger log = LoggerFactory.getLogger(BackgroundFile.class);

    private final Path path;
    private final String permissions;
    private final Executor background;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile @Nullable String text;

    BackgroundFile(Path path, String permissions, Executor background) {
        this.path = path;
        this.permissions = permissions;
        this.background = background;
    }

    void set(String newText) {
        if (!newText.equals(text)) {
            text = newText;
            if (!scheduled.getAndSet(true)) {
                background.execute(this::write);
            }
        }
    }

    private void write() {
        scheduled.set(false);
        try {
            AtomicFile.replace(path, Objects.requireNonNull(text), permissions, false);
        } catch (IOException e) {
            log.warn(Advice.join(
                    "cannot write " + path + ": " + FileProblem.reason(e),
                    "check the directory's permissions and free space"));
        }
    }
}
