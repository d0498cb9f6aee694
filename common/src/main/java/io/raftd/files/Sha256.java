package io.raftd.files;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes a SHA-256 digest incrementally. */
public final class Sha256 {
    public static final int BYTES = 32;

    /** The JVM uses its fastest code only after many calls, which small slices reach sooner. */
    private static final int SLICE_BYTES = 8 << 10;

    private final MessageDigest digest;

    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public void update(byte[] b, int offset, int length) {
        for (int done = 0; done < length; done += SLICE_BYTES) {
            digest.update(b, offset + done, Math.min(SLICE_BYTES, length - done));
        }
    }

    /** Returns the digest of the bytes added so far. More bytes may be added afterwards. */
    public byte[] soFar() {
        try {
            return ((MessageDigest) digest.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns {@link #soFar} in hexadecimal. */
    public String hex() {
        return HexFormat.of().formatHex(soFar());
    }
}
