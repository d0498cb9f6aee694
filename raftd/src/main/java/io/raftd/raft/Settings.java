package io.raftd.raft;

/**
 * The timeouts and size limits of the consensus core. Times are in ns.
 *
 * @param electionTimeout the minimum election timeout T. Each actual timeout is chosen at random
 *     from [T, 2T).
 * @param heartbeat the heartbeat interval, at most a third of the election timeout
 * @param maxAppendBytes the maximum total size of the entries in one AppendEntries. An entry that
 *     exceeds this size is sent alone.
 * @param windowBytes the size limit for unacknowledged entries in flight to one follower
 * @param tailBytes the size limit for entries that stay in memory after they are durable and
 *     applied
 * @param applyBytes the size limit for the committed entries in one
 *     {@link io.raftd.raft.model.Ready}
 * @param chunkBytes the size of a snapshot chunk in one InstallSnapshot, unless the link is fast
 * @param keptEntries how many entries at most stay in the log even though a snapshot covers them.
 *     With these entries, a slightly lagging follower can catch up without the snapshot.
 */
public record Settings(
        long electionTimeout,
        long heartbeat,
        int maxAppendBytes,
        int windowBytes,
        int tailBytes,
        int applyBytes,
        int chunkBytes,
        int keptEntries) {
    public Settings {
        if (heartbeat <= 0 || heartbeat > electionTimeout / 3) {
            throw new IllegalArgumentException("the heartbeat interval is " + heartbeat
                    + " ns, but must be between 1 ns and a third of the election timeout of "
                    + electionTimeout + " ns");
        }
    }

    /** Creates settings with the snapshot defaults: 256 KiB chunks and 10,000 kept entries. */
    public Settings(
            long electionTimeout,
            long heartbeat,
            int maxAppendBytes,
            int windowBytes,
            int tailBytes,
            int applyBytes) {
        this(
                electionTimeout,
                heartbeat,
                maxAppendBytes,
                windowBytes,
                tailBytes,
                applyBytes,
                256 << 10,
                10_000);
    }

    /**
     * Returns the limit on all entries in memory. Only those that are not durable yet can exceed
     * it. An entry that is evicted before it is applied is read from the disk again.
     */
    public long maxTailBytes() {
        return (long) tailBytes + windowBytes;
    }

    /**
     * Returns how long a disk or a follower may take before it counts as stalled or lagging: an
     * election timeout, but from two to five seconds.
     */
    public long patience() {
        return Math.clamp(electionTimeout, 2_000_000_000L, 5_000_000_000L);
    }

    /** Returns settings with the given times and the default size limits. */
    public static Settings of(long electionTimeout, long heartbeat) {
        return of(electionTimeout, heartbeat, 8 << 20, 4 << 20);
    }

    /** Returns settings with the given times and limits on memory. */
    public static Settings of(
            long electionTimeout, long heartbeat, int windowBytes, int tailBytes) {
        return new Settings(electionTimeout, heartbeat, 1 << 20, windowBytes, tailBytes, 1 << 20);
    }
}
