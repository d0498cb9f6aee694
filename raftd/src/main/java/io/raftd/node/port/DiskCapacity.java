package io.raftd.node.port;

/**
 * The largest state for which a node's disk has space, in bytes. Beyond it, no new snapshot would
 * fit beside the old one. The log could then never shrink, and not even a deletion could be stored.
 *
 * @param alone the limit if the node had the whole disk to itself
 * @param shared the limit beside the files that other programs keep there
 */
public record DiskCapacity(long alone, long shared) {
    public static final long UNLIMITED = Long.MAX_VALUE / 4;
    public static final DiskCapacity UNKNOWN = new DiskCapacity(UNLIMITED, UNLIMITED);
}
