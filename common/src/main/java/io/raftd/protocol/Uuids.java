package io.raftd.protocol;

import com.google.protobuf.ByteString;

import java.nio.ByteBuffer;
import java.util.UUID;

/** Converts cluster ids and disk ids to and from their wire format of 16 big-endian bytes. */
public final class Uuids {
    /** The length of an encoded id. */
    public static final int BYTES = 16;

    private Uuids() {}

    /** Encodes an id. */
    public static ByteString bytes(UUID id) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits());
        return ByteString.copyFrom(bytes.flip());
    }

    /**
     * Decodes an id.
     *
     * @throws IllegalArgumentException if the length is not {@value #BYTES}
     */
    public static UUID uuid(ByteString bytes) {
        if (bytes.size() != BYTES) {
            throw new IllegalArgumentException(
                    "invalid id: " + bytes.size() + " bytes instead of " + BYTES);
        }
        ByteBuffer words = bytes.asReadOnlyByteBuffer();
        return new UUID(words.getLong(), words.getLong());
    }
}
