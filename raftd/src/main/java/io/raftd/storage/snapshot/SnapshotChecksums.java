package io.raftd.storage.snapshot;

/**
 * What one pass over a snapshot file has found. These values tie two passes together, so that one
 * of them needs only the chain of CRCs, which is many times faster than SHA-256.
 *
 * @param bytes the size of the file
 * @param lastCrc the CRC of the last block, which depends on the header and on all blocks
 * @param trailerSha the SHA-256 that the trailer holds, in hexadecimal
 * @param digest the SHA-256 of the whole file, in hexadecimal; empty if it was not computed
 */
public record SnapshotChecksums(long bytes, int lastCrc, String trailerSha, String digest) {
    /** Returns whether both passes have read the same file. */
    public boolean isSameFile(SnapshotChecksums other) {
        return bytes == other.bytes
                && lastCrc == other.lastCrc
                && trailerSha.equals(other.trailerSha);
    }
}
