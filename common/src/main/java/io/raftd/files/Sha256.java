package io.raftd.files;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes a SHA-256 digest incrementally. */
public final class Sha256 {
    public static final int BYTES = 32;

    private final MessageDigest digest;

    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a stream to its end, and returns its digest in hexadecimal. */
    public static String hexOf(InputStream in) throws IOException {
        Sha256 sha = new Sha256();
        byte[] buffer = new byte[128 << 10];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            sha.update(buffer, 0, length);
        }
        return sha.hex();
    }

    public void update(byte[] b, int offset, int length) {
        digest.update(b, offset, length);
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
