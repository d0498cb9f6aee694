package io.raftctl.log.undo;

import io.raftctl.cli.Failure;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the entry that a retry repeats. A client retries a write if the leader changes. */
final class Retries {
    /** The search ends once it has read this much of the log. */
    private static final long MAX_BYTES = 64 << 20;

    /** The most entries by which the search goes back in one step. */
    private static final long MAX_STEP = 256;

    private Retries() {}

    /** Returns the index of the first entry with the same write, or null if none is near. */
    static @Nullable Long original(NodeLog log, LogEntry retry) {
        LogEntry.Write write = retry.write();
        if (write == null || write.session() == null) {
            return null;
        }
        long bytes = 0;
        for (long end = retry.index(); end > log.firstIndex() && bytes < MAX_BYTES; ) {
            long from =
                    Math.max(log.firstIndex(), end - Math.min(MAX_STEP, retry.index() - end + 1));
            for (long next = from; next < end; ) {
                Failure.checkInterrupted();
                List<LogEntry> page = new ArrayList<>();
                log.readPage(next, 64 << 10, new LogDecoder(null), page::add);
                next += page.size();
                for (LogEntry entry : page) {
                    bytes += entry.sizeBytes();
                    if (entry.index() < end && isSame(write, entry.write())) {
                        return Objects.requireNonNullElse(original(log, entry), entry.index());
                    }
                }
            }
            end = from;
        }
        return null;
    }

    private static boolean isSame(LogEntry.Write write, LogEntry.@Nullable Write other) {
        return other != null
                && other.sequence() == write.sequence()
                && Objects.equals(other.session(), write.session());
    }
}
