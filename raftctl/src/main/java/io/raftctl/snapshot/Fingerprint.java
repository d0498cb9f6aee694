package io.raftctl.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Tells whether a disk returns the bytes that it was given. It consists of their number and of two
 * CRCs with different polynomials. Accidental damage keeps all 64 bits with a chance of 2^-64, and
 * computing them takes a fraction of the time of a SHA-256.
 */
final class Fingerprint {
    private static final int BUFFER_BYTES = 256 << 10;

    private final CRC32 ieee = new CRC32();
    private final CRC32C castagnoli = new CRC32C();
    private long bytes;

    /** Adds the first {@code length} bytes of the array. */
    void add(byte[] b, int length) {
        ieee.update(b, 0, length);
        castagnoli.update(b, 0, length);
        bytes += length;
    }

    /** Reads a stream to its end, and returns whether it has the bytes that were added. */
    boolean matches(InputStream in) throws IOException {
        Fingerprint read = new Fingerprint();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            read.add(buffer, length);
        }
        return read.bytes == bytes
                && read.ieee.getValue() == ieee.getValue()
                && read.castagnoli.getValue() == castagnoli.getValue();
    }
}
