package io.raftd.files;

/**
 * Builds an optional suffix for a snapshot file. The suffix pads the file with zeros to a multiple
 * of 512 bytes, and ends with the SHA-256 of all preceding bytes. etcd's clients reject a
 * downloaded snapshot that lacks this suffix.
 */
public final class SectorPadding {
    private static final int SECTOR = 512;

    public static final int MAX_BYTES = SECTOR - 1 + Sha256.BYTES;

    private SectorPadding() {}

    /**
     * Returns the suffix for a file of {@code length} bytes. {@code sha} must already have been
     * updated with those bytes. This method also updates {@code sha} with the suffix.
     */
    public static byte[] append(Sha256 sha, long length) {
        int zeros = Math.floorMod(-length, SECTOR);
        byte[] suffix = new byte[zeros + Sha256.BYTES];
        sha.update(suffix, 0, zeros);
        System.arraycopy(sha.soFar(), 0, suffix, zeros, Sha256.BYTES);
        sha.update(suffix, zeros, Sha256.BYTES);
        return suffix;
    }
}
