package io.raftctl.log;

/**
 * A node's log as {@link LogComparison} reads it. The log holds the entries from {@code firstIndex}
 * to {@code lastIndex}. It is empty if {@code lastIndex == firstIndex - 1}.
 */
interface ComparedLog {
    /**
     * Distinguishes the entries that different logs hold at the same index.
     *
     * @param crc a checksum over this entry and all earlier entries. Two logs with the same
     *     checksum at an index are therefore equal up to that index.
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
