package io.raftd.storage.log;

import java.util.List;

/**
 * The disk usage of a node's Raft log, which is stored in files called segments.
 *
 * @param sealed the complete segments, oldest first
 * @param active the segment that receives appends
 * @param freeBytes the free space on the disk
 * @param full whether the disk is full, meaning that the log could not secure space for further
 *     entries
 * @param reserved the number of bytes that can be appended even if the disk is full
 */
public record LogUsage(
        List<Segment> sealed, Segment active, long freeBytes, boolean full, long reserved) {
    /**
     * One segment file.
     *
     * @param lastIndex the last index, or {@code firstIndex - 1} if the segment is empty
     * @param bytes the file size, including preallocated space
     */
    public record Segment(String file, long firstIndex, long lastIndex, long bytes) {}

    /** Returns the total size of all segments. */
    public long bytes() {
        return sealed.stream().mapToLong(Segment::bytes).sum() + active.bytes;
    }

    /** See {@link io.raftd.node.port.StorageSpace#indexBefore}. */
    public long indexBefore(long index, long bytes) {
        long found = 0;
        for (int i = sealed.size() - 1; i >= 0; i--) {
            Segment segment = sealed.get(i);
            if (segment.lastIndex <= index) {
                found += segment.bytes;
                if (found >= bytes) {
                    return segment.firstIndex;
                }
            }
        }
        return 0;
    }

    /** See {@link io.raftd.node.port.StorageSpace#indexAfterOldest}. */
    public long indexAfterOldest(long bytes) {
        long found = 0;
        for (Segment segment : sealed) {
            found += segment.bytes;
            if (found > bytes) {
                return segment.lastIndex + 1;
            }
        }
        return Long.MAX_VALUE;
    }

    /** See {@link io.raftd.node.port.StorageSpace#cutFor}. */
    public long cutFor(long bytes) {
        long kept = active.bytes;
        for (int i = sealed.size() - 1; i >= 0; i--) {
            kept += sealed.get(i).bytes;
            if (kept > bytes) {
                return sealed.get(i).lastIndex + 1;
            }
        }
        return 0;
    }
}
