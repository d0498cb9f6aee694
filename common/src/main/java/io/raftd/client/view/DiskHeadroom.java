package io.raftd.client.view;

import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

/** The free space on a node's disk, and how much free space the node should have. */
public record DiskHeadroom(long freeBytes, long neededBytes) {
    /**
     * What a node of 1.1.0 or earlier needs in addition to the size of its log. Later nodes report
     * what they need.
     */
    public static final long SPARE_BYTES = 512L << 20;

    public static DiskHeadroom of(Status node) {
        long needed = node.hasDiskUsage()
                ? node.getDiskUsage().getNeededBytes()
                : node.getLogBytes() + SPARE_BYTES;
        return new DiskHeadroom(node.getDiskFreeBytes(), needed);
    }

    /**
     * Returns whether the node has less free space than it needs. If both the log size and the free
     * space are 0, the node has not reported them, and the result is false.
     */
    public boolean isLow() {
        return freeBytes < neededBytes && (freeBytes > 0 || neededBytes != SPARE_BYTES);
    }

    Reason reason(String node) {
        return new Reason(
                Reason.Code.LOW_DISK,
                node,
                node + " has " + Phrases.size(freeBytes) + " of disk left; it needs "
                        + Phrases.size(neededBytes));
    }
}
