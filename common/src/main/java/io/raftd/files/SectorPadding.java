package io.raftd.files;

/**
 * An optional suffix of a snapshot file: zeros up to a multiple of 512 bytes, and then the SHA-256
 * of all preceding bytes. etcd's clients accept only a download that ends in this way.
 */
public final class SectorPadding {
    private static final int SECTOR = 512;

    public static final int MAX_BYTES = SECTOR - 1 + Sha256.BYTES;

    private SectorPadding() {}

    /**
     * Returns the suffix for {@code length} bytes with the digest {@code sha}, and adds the suffix
     * to that digest.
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
