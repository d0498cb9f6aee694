package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.Defect;

/**
 * Receives the contents of a stored log during a scan, from the oldest record to the newest.
 * Positions are byte offsets in the current segment file.
 */
public interface LogVisitor {
    /** Receives the point of the newest snapshot before all else, if that is intact. */
    default void base(SnapshotPoint point) {}

    /** Starts a segment that has a valid header and a file size of {@code bytes}. */
    void segment(SegmentHeader header, long bytes);

    /** Receives a valid record. The entry's buffer is reused after this call returns. */
    void record(Entry entry, long position);

    /**
     * Receives a valid fsync mark. The log writes such a mark after an fsync, so the mark proves
     * that the preceding records were durable.
     */
    void mark(FsyncMark mark, long position);

    /**
     * Ends the segment. {@code position} is the offset just after the last readable record or mark.
     */
    void end(long position);

    /** Receives a problem. After unreadable bytes, the scan continues with the next segment. */
    void defect(Defect defect);
}
