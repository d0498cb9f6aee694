package io.raftd.node.port;

import io.raftd.raft.model.Entry;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's past: its snapshots and its log, including the files that compaction has set
 * aside. The node itself never needs them. Calls block, and run on one thread that does nothing
 * else.
 *
 * <p>A read throws {@link java.nio.file.NoSuchFileException} if the data is gone, and
 * {@link StorageFailure} if it is damaged or unreadable. Neither affects the node.
 */
public interface Archive {
    /**
     * A state from which the log can be replayed. Index 0 is the empty state, which has no file.
     *
     * @param wallTimeMs the time of the snapshot's last entry, or of the log's first
     */
    record Base(long index, long term, long bytes, long wallTimeMs) {}

    /**
     * The moments that can be replayed: from the first base up to {@code lastIndex}.
     *
     * @param bases oldest first
     * @param firstIndex the oldest entry that can be read
     */
    record Retained(List<Base> bases, long firstIndex, long lastIndex) {}

    /**
     * Consecutive entries during which the leader's wall clock was not set, so that their times
     * rise.
     *
     * @param stepMs how far the clock was set forward before the first entry; negative if back
     */
    record ClockRun(long firstIndex, long lastIndex, long firstMs, long lastMs, long stepMs) {}

    /**
     * How far back the node reaches, and what limits that.
     *
     * @param baseIndex the index of the oldest base
     * @param retentionMs the age of that base
     * @param spaceBytes the size that the archived files may have
     * @param diskLimits whether that is due to the free space, and not to the size limit
     * @param lacksSpace whether the retention is below {@code wantedMs} for lack of space, or will
     *     be after the next snapshot
     * @param mountedApart whether the log or the snapshots are on another file system than the
     *     archive, so that their files are deleted instead
     */
    record Usage(
            long baseIndex,
            long retentionMs,
            long wantedMs,
            long bytes,
            long spaceBytes,
            boolean diskLimits,
            boolean lacksSpace,
            boolean mountedApart) {
        public Usage withMountedApart(boolean apart) {
            return new Usage(
                    baseIndex,
                    retentionMs,
                    wantedMs,
                    bytes,
                    spaceBytes,
                    diskLimits,
                    lacksSpace,
                    apart);
        }
    }

    /** Returns what the node retains, given the last index that is both committed and durable. */
    Retained retained(long committed) throws IOException;

    /** Reads part of a base's file. The result is shorter only at the end of the file. */
    byte[] snapshot(long index, long offset, int maxBytes) throws IOException;

    /**
     * Reads at least one entry from index {@code from} on, and none after {@code to}, which must be
     * committed and durable.
     */
    List<Entry> entries(long from, long to, int maxBytes) throws IOException;

    /**
     * Returns the runs of the entries in reach, oldest first. A call reads a limited piece of the
     * log, and the next one continues there, so the runs may end early.
     */
    List<ClockRun> clockRuns(Retained retained) throws IOException;

    /**
     * Measures the disk, and deletes the files that are too old, or for which there is no space.
     * Those that a replay is reading stay for a limited time.
     */
    void prune(long wallTimeMs) throws IOException;

    /** Returns what the last pruning left, or null if that is unknown. Safe for any thread. */
    @Nullable
    Usage usage();
}
