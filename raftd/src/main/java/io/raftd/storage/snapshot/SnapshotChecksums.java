package io.raftd.storage.snapshot;

/**
 * What one pass of SHA-256 over a snapshot file has found. With these values, a later read of that
 * file needs only the chain of CRCs, which is many times faster.
 *
 * @param bytes the size of the file
 * @param lastCrc the CRC of the last block, which depends on the header and on all blocks
 * @param trailerSha the SHA-256 that the trailer holds, in hexadecimal
 * @param digest the SHA-256 of the whole file, in hexadecimal
 */
public record SnapshotChecksums(long bytes, int lastCrc, String trailerSha, String digest) {}
