package io.raftd;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.files.FileProblem;
import io.raftd.host.Detachment;
import io.raftd.host.LogPathProblem;
import io.raftd.logging.LogFile;
import io.raftd.logging.LogWriter;
import io.raftd.logging.MessageBuffer;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.text.Advice;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides where a node's diagnostic messages go. Without a log file, that is stderr. With one,
 * stderr also gets the main thread's: the warnings of the start, and the error that ends the node.
 */
final class Diagnostics {
    private static final long FLUSH_MS = 400;

    private final @Nullable Path file;
    private final boolean detach;
    private final LogWriter writer;

    /** Starts to write to stderr. */
    Diagnostics(DaemonConfig config, @Nullable Path file, boolean detach) {
        this.file = file;
        this.detach = detach;
        writer = LogWriter.install(
                config.logging().format(),
                config.logging().level(),
                new FileOutputStream(FileDescriptor.err));
    }

    /** Returns the log file, or null if there is none. Throws ExitException if it is unusable. */
    static @Nullable Path logFile(DaemonConfig config, boolean detach) {
        Path file = config.logging().file();
        if (file == null && detach) {
            file = config.data().resolve(DirectoryLayout.MESSAGES);
        }
        Advice problem = file == null ? null : LogPathProblem.of(file, config.data());
        if (problem != null) {
            throw ExitException.usage(problem);
        }
        return file;
    }

    /**
     * Opens the log file. Call this only after locking the data directory, so that a second process
     * leaves the running node's file alone.
     */
    void openFile() {
        if (file == null) {
            return;
        }
        LogFile log = new LogFile(file, LogFile.MAX_BYTES);
        try {
            log.open();
        } catch (IOException e) {
            Advice problem = LogPathProblem.unwritable(file, FileProblem.reason(e));
            if (!FileProblem.isDiskFull(e)) {
                throw ExitException.usage(problem);
            }
            LoggerFactory.getLogger(Diagnostics.class)
                    .warn(Advice.join(
                            problem.problem(),
                            "free some disk space; the node is starting anyway"));
        }
        writer.writeTo(log);
    }

    /** Lets the launcher of a detached node return. From then on, stderr leads to the file too. */
    void started() throws InterruptedException {
        if (detach && file != null) {
            writer.stopEcho();
            flush();
            Detachment.complete(file);
        }
    }

    void setLevel(Level level) {
        writer.setLevel(level);
    }

    /** Returns the newest messages, which stay in memory wherever else they go. */
    MessageBuffer buffer() {
        return writer.buffer();
    }

    /** Returns the log file, or null if the messages go to stderr. */
    @Nullable
    Path file() {
        return file;
    }

    /** Waits briefly until the queued messages are written. */
    void flush() throws InterruptedException {
        writer.flush(FLUSH_MS);
    }
}
