package io.raftd.raft;

/**
 * The timeouts and size limits of the consensus core. Times are in ns.
 *
 * @param electionTimeout the minimum election timeout. Each actual timeout is random, from this
 *     value up to but excluding twice this value.
 * @param heartbeat the heartbeat interval, at most a third of the election timeout
 * @param maxAppendBytes the limit on the entries in one AppendEntries. A larger entry is sent
 *     alone.
 * @param windowBytes the limit on unacknowledged entries in flight to one follower
 * @param tailBytes the limit on entries that stay in memory after they are durable and applied
 * @param applyBytes the limit on committed entries in one {@link Ready}
 * @param chunkBytes the size of a snapshot chunk in one InstallSnapshot
 * @param keptEntries how many entries covered by a snapshot stay in the log, so that slightly
 *     lagging followers do not need the snapshot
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
            throw new IllegalArgumentException("heartbeat of " + heartbeat
                    + " ns is not above 0 and at most a third of the election timeout of "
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

    /** Returns settings with the given times and the default size limits. */
    public static Settings of(long electionTimeout, long heartbeat) {
        return new Settings(electionTimeout, heartbeat, 1 << 20, 8 << 20, 4 << 20, 1 << 20);
    }
}
