package io.raftd.host;

import io.raftd.config.ExitException;
import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file that exists only while the node runs, such as a pid file. It is written atomically. */
public final class MarkerFile {
    private static final String NEXT =
            "put --pid-file and --ready-file in an existing directory that raftd can write to";

    private final @Nullable Path path;

    /**
     * Removes any file left by an earlier process. If {@code path} is null, all methods do nothing.
     */
    public MarkerFile(@Nullable Path path) {
        this.path = path;
        remove();
    }

    public void write(String text) {
        if (path == null) {
            return;
        }
        try {
            AtomicFile.replace(path, text + "\n", null, false);
        } catch (IOException e) {
            throw ExitException.usage("cannot write " + path + ": " + FileProblem.reason(e), NEXT);
        }
    }

    public void remove() {
        if (path == null) {
            return;
        }
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw ExitException.usage("cannot remove " + path + ": " + FileProblem.reason(e), NEXT);
        }
    }
}
