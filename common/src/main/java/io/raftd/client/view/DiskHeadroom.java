package io.raftd.client.view;

import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

/** The free space on a node's disk, and how much free space the node should have. */
public record DiskHeadroom(long freeBytes, long neededBytes) {

    public static DiskHeadroom of(Status node) {
        return new DiskHeadroom(node.getDiskFreeBytes(), node.getDiskUsage().getNeededBytes());
    }

    /** Both figures are 0 until the node has measured its disk, so the result is false then. */
    public boolean isLow() {
        return freeBytes < neededBytes;
    }

    Reason reason(String node) {
        return new Reason(
                Reason.Code.LOW_DISK,
                node,
                node + " has " + Phrases.size(freeBytes) + " of disk left; it needs "
                        + Phrases.size(neededBytes));
    }
}
