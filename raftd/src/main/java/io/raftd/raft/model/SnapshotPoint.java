package io.raftd.raft.model;

/**
 * The position of a snapshot in the log, with the metadata needed to continue the log from there.
 * {@code index} and {@code term} identify the last entry that the snapshot covers.
 *
 * @param chain the last entry's CRC, which the next entry must carry as its previous CRC
 * @param clusterTimeMs the last entry's timestamp on the cluster's clock, which never goes
 *     backwards
 * @param wallTimeMs the last entry's creation time in ms since the epoch, for display only
 * @param configurationIndex the log index of {@code configuration}
 * @param configuration the newest configuration at or before {@code index} (Raft dissertation 5.2)
 */
public record SnapshotPoint(
        long index,
        long term,
        int chain,
        long clusterTimeMs,
        long wallTimeMs,
        long configurationIndex,
        Configuration configuration) {
    public SnapshotPoint {
        if (index < 1 || configurationIndex < 1 || configurationIndex > index) {
            throw new IllegalArgumentException("configuration index " + configurationIndex
                    + " must be between 1 and the snapshot's index " + index);
        }
    }
}
