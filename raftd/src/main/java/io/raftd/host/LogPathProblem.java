package io.raftd.host;

import io.raftd.storage.file.DirectoryLayout;
import io.raftd.text.Advice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tests and explains, without creating anything, whether a node can use its {@code --log-file}. */
public final class LogPathProblem {
    private LogPathProblem() {}

    /** Returns the problem, or null. Both paths are absolute. */
    public static @Nullable Advice of(Path logFile, Path dataDirectory) {
        Path file = logFile.normalize();
        Path data = dataDirectory.normalize();
        if (Files.isDirectory(file) || data.startsWith(file)) {
            return unwritable(file, "Is a directory");
        }
        Path parent = Objects.requireNonNull(file.getParent());
        if (file.startsWith(data) && !(parent.equals(data) && file.toString().endsWith(".log"))) {
            return Advice.of(
                    "--log-file " + file + " could overwrite the node's data files",
                    "--log-file " + data.resolve(DirectoryLayout.MESSAGES));
        }
        if (Files.exists(file)) {
            return Files.isWritable(file) ? null : unwritable(file, "the file is not writable");
        }
        if (Files.isDirectory(parent)) {
            // The check of the data directory has better advice.
            return Files.isWritable(parent) || parent.equals(data)
                    ? null
                    : unwritable(file, "the directory " + parent + " is not writable");
        }
        return data.startsWith(parent) ? null : unwritable(file, "there is no directory " + parent);
    }

    public static Advice unwritable(Path file, String reason) {
        return Advice.of(
                "cannot write messages to " + file + ": " + reason,
                "set --log-file to a file in a directory that raftd can write to");
    }
}
