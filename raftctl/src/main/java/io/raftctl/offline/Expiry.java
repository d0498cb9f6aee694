package io.raftctl.offline;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftd.kv.command.MvccCommand;
import io.raftd.protocol.wire.Txn;

/**
 * The rules by which a restore or an import brings back an expiring key. The key keeps its
 * deadline, on a new lease of its own. The old lease must not return, because a client that can
 * renew it takes that as proof that it still holds its locks.
 */
public final class Expiry {
    private Expiry() {}

    /**
     * Returns whether a key with a lease holds or awaits a lock or an election. Such a key never
     * comes back. It is one of raftctl's own, or ends with its lease's id, as etcd's clients have
     * it.
     */
    public static boolean isLock(byte[] key, long lease) {
        String text = new String(key, ISO_8859_1);
        return text.startsWith("/raftctl/")
                || text.endsWith("/" + Long.toHexString(lease))
                || text.endsWith("/" + Long.toString(lease, 16));
    }

    /** Returns the write of a key that expires at this time, in milliseconds since 1970. */
    public static Txn.Put until(long deadlineMs, Txn.Put.Builder put) {
        long leftMs = deadlineMs - System.currentTimeMillis();
        return put.setTtlMs(Math.clamp(leftMs, 1, MvccCommand.MAX_TTL_MS)).build();
    }
}
