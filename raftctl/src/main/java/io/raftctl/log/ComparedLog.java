package io.raftctl.log;

/**
 * A node's log as {@link LogComparison} reads it. The log holds the entries from {@code firstIndex}
 * to {@code lastIndex}. It is empty if {@code lastIndex == firstIndex - 1}.
 */
interface ComparedLog {
    /**
     * Distinguishes an entry from other entries with the same index.
     *
     * @param crc the entry's checksum. It also covers all earlier entries, so two logs that share
     *     an entry are equal up to that entry.
     */
    record Fingerprint(long term, int crc) {}

    String name();

    long firstIndex();

    long lastIndex();

    /** Returns the node's commit index, or a lower bound if the exact value is unknown. */
    long commitIndex();

    /** Returns the fingerprint of an entry, which must be in the log. */
    Fingerprint at(long index);
}
