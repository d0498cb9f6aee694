package io.raftctl.storage.past;

import com.google.protobuf.ByteString;

import io.raftctl.storage.files.RestoreRule.Kind;

/**
 * A key of the past that is to be written back.
 *
 * @param deadlineMs when it expires, in milliseconds since 1970, or {@link #NEVER}
 * @param group a number that the keys of one old lease share, or 0 if no other key shares its lease
 */
public record OldKey(ByteString key, ByteString value, long deadlineMs, long group) {
    public static final long NEVER = Long.MAX_VALUE;

    public static OldKey permanent(ByteString key, ByteString value) {
        return new OldKey(key, value, NEVER, 0);
    }

    public boolean expires() {
        return deadlineMs != NEVER;
    }

    /** Returns what the key counts as at this time. */
    public Kind kind(long nowMs) {
        return (expires() ? Kind.EXPIRING : Kind.PERMANENT).aged(deadlineMs, nowMs);
    }
}
