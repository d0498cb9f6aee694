package io.raftd.protocol.status;

import io.raftd.protocol.wire.Status;

/** The free space on a node's disk, and how much free space the node should have. */
public record DiskHeadroom(long freeBytes, long neededBytes) {

    public static DiskHeadroom of(Status node) {
        return new DiskHeadroom(node.getDiskFreeBytes(), node.getDiskUsage().getNeededBytes());
    }

    /** Both figures are 0 until the node has measured its disk, so the result is false then. */
    public boolean isLow() {
        return freeBytes < neededBytes;
    }
}
